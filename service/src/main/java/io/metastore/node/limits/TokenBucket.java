package io.metastore.node.limits;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A rate with a burst. It may run into debt, so a request of any size can pass, and those behind it
 * wait. Any thread.
 */
final class TokenBucket {
    private static final double NANOS_PER_SECOND = 1e9;

    private final LongSupplier nanoTime;
    private final long burstNanos;

    /** When all that has been taken is paid for. */
    private long paidNanos;

    /**
     * @param burstSeconds for how long tokens gather while nobody takes them
     */
    TokenBucket(int burstSeconds, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.burstNanos = TimeUnit.SECONDS.toNanos(burstSeconds);
        this.paidNanos = nanoTime.getAsLong() - burstNanos;
    }

    /** How long it takes until the debt is paid; 0 without one. */
    synchronized long waitNanos() {
        return Math.max(0, paidNanos - nanoTime.getAsLong());
    }

    synchronized void take(long tokens, long perSecond) {
        long earliest = nanoTime.getAsLong() - burstNanos;
        paidNanos =
                (paidNanos - earliest < 0 ? earliest : paidNanos)
                        + (long) ((double) tokens / (double) perSecond * NANOS_PER_SECOND);
    }

    /** Lets off what would take longer than this to pay. */
    synchronized void limitDebt(long nanos) {
        paidNanos -= Math.max(0, waitNanos() - nanos);
    }

    /** The debt was counted at a rate that no longer holds. */
    synchronized void forgive() {
        paidNanos -= waitNanos();
    }
}
