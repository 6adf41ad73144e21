package io.metastore.node.replication;

import java.util.function.LongSupplier;

/**
 * Tells a large entry from a stuck one.
 *
 * <p>The deletion of a million keys keeps the apply thread busy for longer than a write may wait.
 * It is committed and will succeed, and so will the writes behind it, so a timeout would only
 * mislead their clients. The apply thread therefore reports its steps through a large entry. The
 * time in which they keep coming is <em>excused</em>, and counts for no write's timeout. When they
 * stop, the time counts again.
 *
 * <p>The apply thread reports, any thread reads.
 */
public final class ApplyProgress {
    private final LongSupplier nanoTime;

    /** The excused time before the last report. */
    private long earlierNanos;

    private long reportedNanos;
    private long promisedNanos;

    public ApplyProgress(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** A large entry has advanced, and will do so again within this time unless it is stuck. */
    public synchronized void advanced(long nextWithinNanos) {
        long now = nanoTime.getAsLong();
        earlierNanos = excusedNanos(now);
        reportedNanos = now;
        promisedNanos = nextWithinNanos;
    }

    /** The large entry has been applied. */
    public void ended() {
        advanced(0);
    }

    /** Whether a large entry is being applied, and is not stuck. */
    public synchronized boolean isAdvancing() {
        return promisedNanos > 0 && nanoTime.getAsLong() - reportedNanos < promisedNanos;
    }

    /** All excused time since the start. It never decreases. */
    synchronized long excusedNanos() {
        return promisedNanos == 0 ? earlierNanos : excusedNanos(nanoTime.getAsLong());
    }

    private long excusedNanos(long now) {
        return earlierNanos
                + (promisedNanos == 0 ? 0 : Math.min(promisedNanos, now - reportedNanos));
    }
}
