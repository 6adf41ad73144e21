package io.metastore.cli.tool;

import java.util.function.LongSupplier;

/**
 * The environment of a tool.
 *
 * @param console output streams
 * @param terminal whether {@code console.err()} is a terminal
 * @param nanoTime clock for rates and intervals
 */
public record ToolContext(Console console, boolean terminal, LongSupplier nanoTime) {
    /** Set by the launcher, because Java cannot detect this. */
    private static final String TERMINAL = "io.metastore.terminal.err";

    /** The environment of this process. */
    public static ToolContext of(Console console) {
        return new ToolContext(console, Boolean.getBoolean(TERMINAL), System::nanoTime);
    }
}
