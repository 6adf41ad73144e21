package io.metastore.cli.bench.run;

import io.metastore.jdk.Background;
import io.metastore.jdk.Threads;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** A timer with its own thread. */
public final class TimerThread implements Timer, AutoCloseable {
    private final LongSupplier nanoTime;
    private final ScheduledThreadPoolExecutor thread;

    public TimerThread(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.thread = new ScheduledThreadPoolExecutor(1, Threads.named("bench-timer"));
    }

    @Override
    public void at(long nanos, Runnable task) {
        try {
            var unused =
                    thread.schedule(
                            Background.vital(task),
                            nanos - nanoTime.getAsLong(),
                            TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException closed) {
            // The run is over, so the task is no longer needed.
            return;
        }
    }

    /** Discards all pending tasks. */
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
