package io.metastore.cli.flags;

/** The exit codes of the commands. Scripts depend on them. */
public final class ExitCode {
    public static final int OK = 0;
    public static final int FAILURE = 1;

    /**
     * Of a tool: the command line, an environment variable or the configuration file is invalid.
     */
    public static final int USAGE = 2;

    // The others are those of etcdctl.

    public static final int BAD_CONNECTION = 2;

    /** The standard input of {@code txn} or {@code watch} is invalid. */
    public static final int INVALID_INPUT = 3;

    /** A flag has a value that is not supported. */
    public static final int BAD_FEATURE = 4;

    public static final int INTERRUPTED = 5;
    public static final int BAD_ARGUMENTS = 128;

    private ExitCode() {}
}
