package io.metastore.node.runtime;

import io.metastore.metrics.Meters;
import java.security.SecureRandom;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;

/**
 * Everything that a node gets from outside besides its settings. Time, threads and random numbers
 * are part of it, so that whole clusters can be simulated.
 *
 * @param nanoTime a monotonic clock with any origin
 * @param wallMillis milliseconds since 1970
 * @param randomLongs numbers that no other node draws, and that this one has not drawn before a
 *     restart
 * @param meters takes the figures that the parts declare
 * @param events receives what operators should know
 */
public record NodeEnvironment(
        NodeExecutors executors,
        LongSupplier nanoTime,
        LongSupplier wallMillis,
        LongSupplier randomLongs,
        Meters meters,
        NodeEvents events) {
    private static final int WORKER_THREADS = 2;

    /**
     * This machine's clocks, and new threads.
     *
     * @param waitingSearchesMax requests for lists and searches that may wait for a thread
     */
    public static NodeEnvironment ofThisMachine(
            int waitingSearchesMax, Meters meters, NodeEvents events) {
        return new NodeEnvironment(
                new NodeThreads(WORKER_THREADS, waitingSearchesMax),
                System::nanoTime,
                System::currentTimeMillis,
                new SecureRandom()::nextLong,
                meters,
                events);
    }

    /** The thread for short tasks. */
    public TaskScheduler timer() {
        return scheduler(executors.timer());
    }

    /** The thread that watches the others and the disk. */
    public TaskScheduler watchdog() {
        return scheduler(executors.watchdog());
    }

    /** The thread that refreshes the sizes of files, disks and state. */
    public TaskScheduler background() {
        return scheduler(executors.background());
    }

    /** The thread that removes old versions. */
    public TaskScheduler compaction() {
        return scheduler(executors.compaction());
    }

    private TaskScheduler scheduler(ScheduledExecutorService thread) {
        return new TaskScheduler(thread, nanoTime, events::failed);
    }
}
