package io.metastore.engine.rocksdb;

import io.metastore.jdk.Background;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Runs a job in the background whenever it is requested. One runs at a time, and at most one more
 * waits. Any thread.
 */
final class SerialTask {
    private final Executor threads;
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
    private boolean waiting;
    private boolean stopped;

    SerialTask(Executor threads) {
        this.threads = threads;
    }

    /** Does nothing if a job is waiting already. */
    synchronized void request(Runnable job) {
        if (!waiting && !stopped) {
            waiting = true;
            last = last.thenRunAsync(Background.vital(() -> run(job)), threads);
        }
    }

    private void run(Runnable job) {
        synchronized (this) {
            waiting = false;
            if (stopped) {
                return;
            }
        }
        job.run();
    }

    /** No further job begins. */
    synchronized void stop() {
        stopped = true;
    }

    synchronized boolean isStopped() {
        return stopped;
    }

    /** Waits for the jobs that have been requested. */
    void await() {
        CompletableFuture<Void> running;
        synchronized (this) {
            running = last;
        }
        running.join();
    }
}
