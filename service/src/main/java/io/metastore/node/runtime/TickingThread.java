package io.metastore.node.runtime;

import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * One thread whose periodic tasks begin at the multiples of their periods. It wakes up once for all
 * that are due together, which is most of what an idle member does. Periodic tasks cannot be
 * cancelled.
 */
final class TickingThread extends ScheduledThreadPoolExecutor {
    TickingThread(ThreadFactory thread) {
        super(1, thread);
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // a task that fails has reported it
    public ScheduledFuture<?> scheduleWithFixedDelay(
            Runnable task, long first, long period, TimeUnit unit) {
        Runnable run =
                () -> {
                    task.run();
                    scheduleWithFixedDelay(task, period / 2, period, unit);
                };
        long pause = pauseNanos(System.nanoTime(), unit.toNanos(first), unit.toNanos(period));
        return schedule(run, pause, TimeUnit.NANOSECONDS);
    }

    /** The shortest pause of at least {@code min} that ends at a multiple of the period. */
    static long pauseNanos(long now, long min, long period) {
        return min + Math.floorMod(-(now + min), period);
    }
}
