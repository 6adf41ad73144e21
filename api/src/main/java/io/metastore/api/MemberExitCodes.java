package io.metastore.api;

/** The exit codes of a member that has not stopped in good order. Commands have their own. */
public final class MemberExitCodes {
    /** The member could not start or continue. Another start may succeed. */
    public static final int FAILURE = 1;

    /** The settings are invalid. Another start would end in the same way. */
    public static final int INVALID_SETTINGS = 2;

    /** Java's own, fixed code for {@code -XX:+ExitOnOutOfMemoryError}. Start the member again. */
    public static final int OUT_OF_MEMORY = 3;

    /**
     * The data belongs to another lineage than the cluster's. A person must decide which is right.
     */
    public static final int OTHER_LINEAGE = 78;

    private MemberExitCodes() {}
}
