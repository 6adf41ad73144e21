package io.metastore.node.replication;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Hands work to event loops in batches. Collects responses by their executor, so that each event
 * loop is woken once for many. Not thread-safe.
 */
final class Deliveries {
    private final Map<Executor, List<Runnable>> byExecutor = new IdentityHashMap<>();

    void add(Executor executor, Runnable delivery) {
        byExecutor.computeIfAbsent(executor, unused -> new ArrayList<>()).add(delivery);
    }

    /** Hands the collected responses to their executors. */
    void flush() {
        if (byExecutor.isEmpty()) {
            return;
        }
        byExecutor.forEach(Deliveries::deliver);
        byExecutor.clear();
    }

    /**
     * Runs a task after the other events that an event loop is handling, so that requests which
     * arrive together can share work.
     */
    static void atEndOfTurn(Executor eventLoop, Runnable task) {
        try {
            eventLoop.execute(task);
        } catch (RejectedExecutionException e) {
            // The event loop has ended, but requests from others may be waiting for this task.
            task.run();
        }
    }

    private static void deliver(Executor executor, List<Runnable> group) {
        try {
            executor.execute(() -> group.forEach(Runnable::run));
        } catch (RejectedExecutionException e) {
            // The event loop has ended, and the connections of these clients with it.
            group.clear();
        }
    }
}
