package io.metastore.node.replication;

/**
 * Tells for how long this member's writes have gone without a commit. A write that times out ends
 * no wait, because its client is likely to repeat it. Guarded by the lock of {@link Proposals}.
 */
final class CommitWait {
    /** How long a write that has timed out still counts as waiting. */
    static final long REPEAT_NANOS_MAX = 3_000_000_000L;

    private long number = 1;
    private boolean timedOut;
    private long timedOutNanos;

    /** An entry has been committed, or refused for a reason that its clients are told. */
    void decided() {
        number++;
        timedOut = false;
    }

    void timedOut(long nowNanos) {
        timedOut = true;
        timedOutNanos = nowNanos;
    }

    /** A number that stays the same until an entry is decided; 0 if no write waits. */
    long current(boolean entriesWait, long nowNanos) {
        return entriesWait || (timedOut && nowNanos - timedOutNanos < REPEAT_NANOS_MAX)
                ? number
                : 0;
    }
}
