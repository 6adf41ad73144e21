package io.metastore.cli.flags;

import io.metastore.text.ExplainedFailure;
import org.jspecify.annotations.Nullable;

/**
 * A command failed. The message is shown to the user and should say what to do. The exit code is
 * that of etcdctl; a tool only tells wrong arguments from other failures.
 */
public final class CommandFailure extends ExplainedFailure {
    private static final long serialVersionUID = 1L;

    private final int exitCode;

    /** A failure with the general exit code. */
    public CommandFailure(String message) {
        this(message, null);
    }

    public CommandFailure(String message, @Nullable Throwable cause) {
        this(ExitCode.FAILURE, message, cause);
    }

    public CommandFailure(int exitCode, String message) {
        this(exitCode, message, null);
    }

    public CommandFailure(int exitCode, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
    }

    /** A failure because of missing, excess or contradictory arguments. */
    public static CommandFailure arguments(String message) {
        return new CommandFailure(ExitCode.BAD_ARGUMENTS, message);
    }

    /** The same failure with the place in the user's input that has caused it. */
    public CommandFailure at(String file, long line) {
        return new CommandFailure(
                exitCode, "%s, line %d: %s".formatted(file, line, getMessage()), getCause());
    }

    public int exitCode() {
        return exitCode;
    }
}
