package io.metastore.cli.tool;

/** Exit codes of the process. */
public final class ExitCode {
    public static final int OK = 0;

    /** The command failed. */
    public static final int FAILURE = 1;

    /** The command line, an environment variable or the configuration file is invalid. */
    public static final int USAGE = 2;

    private ExitCode() {}
}
