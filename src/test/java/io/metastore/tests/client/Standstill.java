package io.metastore.tests.client;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Measures for how long this process does not run, with a thread that wakes up often. A member that
 * a test pauses does not count. Any thread.
 */
final class Standstill implements AutoCloseable {
    private static final long TICK_MILLIS = 10;

    /** The thread may wake up this late although the machine runs. */
    private static final Duration LATE_MAX = Duration.ofMillis(50);

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final LongSupplier nanoTime;
    private long lookedNanos;
    private Duration total = Duration.ZERO;

    Standstill(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        lookedNanos = nanoTime.getAsLong();
        var _ = thread.scheduleWithFixedDelay(this::look, 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Includes a standstill from which the thread has yet to wake up. */
    synchronized Duration total() {
        look();
        return total;
    }

    private synchronized void look() {
        long now = nanoTime.getAsLong();
        Duration late = Duration.ofNanos(now - lookedNanos).minusMillis(TICK_MILLIS);
        lookedNanos = now;
        if (late.compareTo(LATE_MAX) > 0) {
            total = total.plus(late);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
