package io.metastore.cli.tool;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Whether a command shows its progress. */
public final class ProgressOption {
    @Option(
            names = "--progress",
            negatable = true,
            description = "Show progress (default: only on a terminal).")
    private @Nullable Boolean wanted;

    /**
     * Starts to show the progress of an operation.
     *
     * @param unit unit of the progress; empty for bytes
     */
    public Progress begin(ToolContext context, String unit) {
        return new Progress(context, line(context), unit);
    }

    /** A status line for operations without a single unit. */
    public StatusLine line(ToolContext context) {
        return new StatusLine(context, wanted == null ? context.terminal() : wanted);
    }
}
