package io.metastore.cli.bench.run;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Determines when each request is due. Thread-safe.
 *
 * <p>With a rate, request n is due n intervals after the start, regardless of earlier requests. If
 * it has to wait for a free client, its latency is still measured from the time it was due.
 * Measuring from the time of sending would ignore the delays that a stalled cluster causes (Gil
 * Tene's "coordinated omission"). Without a rate, a request is due immediately.
 */
public final class Pacing {
    /** Returned when there are no more requests. */
    static final long NONE = Long.MAX_VALUE;

    private static final double NANOS_PER_SECOND = 1e9;

    private final double intervalNanos;
    private final long total;
    private final long durationNanos;
    private final LongSupplier nanoTime;
    private final long startNanos;
    private final AtomicLong taken = new AtomicLong();
    private volatile long stoppedNanos = NONE;

    /**
     * Starts the load now.
     *
     * @param requestsPerSecond 0 for as fast as possible
     */
    public Pacing(double requestsPerSecond, LoadLimit limit, LongSupplier nanoTime) {
        this.intervalNanos = requestsPerSecond == 0 ? 0 : NANOS_PER_SECOND / requestsPerSecond;
        this.total = limit.total();
        this.durationNanos = limit.durationNanos();
        this.nanoTime = nanoTime;
        this.startNanos = nanoTime.getAsLong();
    }

    /** Returns when the next request is due, which may be in the past, or {@link #NONE}. */
    long next() {
        long elapsed = nanoTime.getAsLong() - startNanos;
        if (isStopped() || elapsed >= durationNanos) {
            return NONE;
        }
        long number = taken.getAndIncrement();
        long due = intervalNanos == 0 ? elapsed : dueNanos(number);
        return number >= total || due >= durationNanos ? NONE : startNanos + due;
    }

    private long dueNanos(long number) {
        return (long) (number * intervalNanos);
    }

    /** Stops the load. No more requests are started. */
    public void stop() {
        stoppedNanos = nanoTime.getAsLong();
    }

    boolean isStopped() {
        return stoppedNanos != NONE;
    }

    public long startNanos() {
        return startNanos;
    }

    /**
     * The number of requests that were due but not started, because all clients were waiting for
     * responses; 0 without a rate.
     */
    long notSent(long started) {
        if (intervalNanos == 0) {
            return 0;
        }
        long end = isStopped() ? stoppedNanos : nanoTime.getAsLong();
        long elapsed = Math.min(end - startNanos, durationNanos);
        long due = Math.min(total, (long) Math.ceil(elapsed / intervalNanos));
        return Math.max(0, due - started);
    }

    /** The planned duration of a number of requests; 0 without a rate. */
    long plannedNanos(long started) {
        return dueNanos(started);
    }
}
