package io.metastore.node.health;

/**
 * Lengthens the limits of a member's health in proportion to its election timeout. Whoever raises
 * the timeout has slow machines, and wants the leader to stay.
 */
public record Patience(long electionTimeoutMillis) {
    /** The limits are written for this timeout. A shorter one does not shorten them. */
    private static final long DEFAULT_TIMEOUT_MILLIS = 1000;

    /** The limit in effect for one that is written for the default election timeout. */
    public long millis(long defaultMillis) {
        return Math.max(
                defaultMillis, defaultMillis * electionTimeoutMillis / DEFAULT_TIMEOUT_MILLIS);
    }
}
