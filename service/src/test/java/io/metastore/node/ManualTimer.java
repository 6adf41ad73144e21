package io.metastore.node;

import io.metastore.node.runtime.TaskScheduler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Delayed;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A timer whose time passes when the test says so; its tasks run on the test's thread. */
public final class ManualTimer extends ScheduledThreadPoolExecutor {
    private final List<Task> tasks = new ArrayList<>();
    private long nowNanos;

    public ManualTimer() {
        super(0);
    }

    public long nanoTime() {
        return nowNanos;
    }

    /** This timer as a node sees it. */
    public TaskScheduler scheduler() {
        return new TestEnvironment(this).environment().timer();
    }

    public int waiting() {
        return tasks.size();
    }

    /** Runs what is due without letting time pass. */
    public void runDue() {
        passMillis(0);
    }

    /** Runs the task that was added first, if there is one. */
    public void runFirst() {
        if (!tasks.isEmpty()) {
            tasks.remove(0).run();
        }
    }

    public void passMillis(long millis) {
        long end = nowNanos + millis * 1_000_000;
        while (true) {
            Task next =
                    tasks.stream()
                            .min(Comparator.comparingLong(task -> task.dueNanos))
                            .orElse(null);
            if (next == null || next.dueNanos > end) {
                nowNanos = end;
                return;
            }
            nowNanos = next.dueNanos;
            tasks.remove(next);
            next.run();
        }
    }

    @Override
    public void execute(Runnable command) {
        tasks.add(new Task(command, nowNanos));
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable command, long delay, TimeUnit unit) {
        Task task = new Task(command, nowNanos + unit.toNanos(delay));
        tasks.add(task);
        return task;
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(
            Runnable command, long initialDelay, long delay, TimeUnit unit) {
        Runnable repeated =
                () -> {
                    command.run();
                    var unused = scheduleWithFixedDelay(command, delay, delay, unit);
                };
        return schedule(repeated, initialDelay, unit);
    }

    @SuppressWarnings("ComparableType") // the order that Delayed asks for
    private static final class Task extends FutureTask<Void> implements ScheduledFuture<Void> {
        private final long dueNanos;

        private Task(Runnable work, long dueNanos) {
            super(work, null);
            this.dueNanos = dueNanos;
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(dueNanos, TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(
                    getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
        }
    }
}
