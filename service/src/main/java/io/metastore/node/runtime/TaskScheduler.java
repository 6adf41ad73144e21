package io.metastore.node.runtime;

import io.metastore.api.EtcdException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;

/**
 * Runs tasks on one of the node's threads: at once, after a delay or periodically. Tasks that have
 * not begun are dropped when the node closes. Any thread.
 */
public final class TaskScheduler implements Executor {
    private static final Logger LOG = Logger.getLogger(TaskScheduler.class);

    private final ScheduledExecutorService thread;
    private final LongSupplier nanoTime;
    private final Consumer<Throwable> failed;

    /**
     * @param nanoTime the clock that delays are measured by
     * @param failed called when a task throws; the member should stop then
     */
    TaskScheduler(
            ScheduledExecutorService thread, LongSupplier nanoTime, Consumer<Throwable> failed) {
        this.thread = thread;
        this.nanoTime = nanoTime;
        this.failed = failed;
    }

    @Override
    public void execute(Runnable task) {
        thread.execute(() -> runOnce(task));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // nobody cancels it
    public void after(long millis, Runnable task) {
        thread.schedule(() -> runOnce(task), millis, TimeUnit.MILLISECONDS);
    }

    /**
     * Runs a task again and again, with about this pause before the first run and between two runs.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // nobody cancels it; a failure stops the member
    public void every(long millis, Runnable task) {
        thread.scheduleWithFixedDelay(() -> runOrFail(task), millis, millis, TimeUnit.MILLISECONDS);
    }

    private void runOnce(Runnable task) {
        try {
            task.run();
        } catch (RejectedExecutionException | CancellationException | EtcdException gone) {
            // The node is closing, or the client or the tenant for which the task was meant is
            // gone.
            LOG.debug("a task was refused", gone);
        } catch (RuntimeException | Error e) {
            failed.accept(e);
        }
    }

    private void runOrFail(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            failed.accept(e);
            throw e;
        }
    }

    /** The time of the node's monotonic clock. */
    public long nanoTime() {
        return nanoTime.getAsLong();
    }

    /** Completes on the executor when so much time has passed. */
    public CompletionStage<Void> pause(long millis, Executor executor) {
        var over = new CompletableFuture<Void>();
        after(millis, () -> over.complete(null));
        return over.thenRunAsync(() -> {}, executor);
    }
}
