package io.metastore.node.health;

import io.metastore.api.EtcdException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Finds out whether the threads that serve clients are free. On a stalled disk, each read that
 * misses the caches takes one away. One thread probes, any thread adds.
 */
final class ServingThreads {
    private final List<Executor> executors = new CopyOnWriteArrayList<>();
    private AtomicInteger pending = new AtomicInteger();
    private long probes;

    void add(Executor executor) {
        executors.add(executor);
    }

    /**
     * Gives each executor a task, unless one has yet to run its last. Returns the number of that
     * probe.
     */
    long probe() {
        if (pending.get() == 0) {
            probes++;
            for (Executor executor : executors) {
                pending.incrementAndGet();
                try {
                    executor.execute(pending::decrementAndGet);
                } catch (EtcdException | RejectedExecutionException full) {
                    // The probe stays pending, because no thread is free.
                }
            }
        }
        return probes;
    }

    /** Forgets a probe that is pending. */
    void reset() {
        pending = new AtomicInteger();
    }
}
