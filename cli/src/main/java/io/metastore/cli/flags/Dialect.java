package io.metastore.cli.flags;

/** The conventions that a command follows. Scripts depend on both. */
public enum Dialect {
    /** Go's messages, the exit codes of etcdctl, and output that scripts get byte for byte. */
    ETCDCTL("Error: "),

    /**
     * Errors begin with the name of the program, and a wrong command line exits with 2. Control
     * characters are always escaped, because names of members and files are part of the results.
     */
    TOOL("metastore: ");

    final String errorPrefix;

    Dialect(String errorPrefix) {
        this.errorPrefix = errorPrefix;
    }

    public int exitCode(CommandFailure failure) {
        if (this == ETCDCTL) {
            return failure.exitCode();
        }
        return failure.exitCode() == ExitCode.BAD_ARGUMENTS ? ExitCode.USAGE : ExitCode.FAILURE;
    }
}
