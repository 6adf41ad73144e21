package io.metastore.cli.flags;

/** The exit codes of etcdctl. Scripts depend on them. */
public final class ExitCodes {
    public static final int OK = 0;
    public static final int ERROR = 1;
    public static final int BAD_CONNECTION = 2;

    /** The standard input of {@code txn} or {@code watch} is invalid. */
    public static final int INVALID_INPUT = 3;

    /** A flag has a value that is not supported. */
    public static final int BAD_FEATURE = 4;

    public static final int INTERRUPTED = 5;
    public static final int BAD_ARGUMENTS = 128;

    private ExitCodes() {}
}
