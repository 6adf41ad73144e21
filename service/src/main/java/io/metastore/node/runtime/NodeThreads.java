package io.metastore.node.runtime;

import io.metastore.api.EtcdError;
import io.metastore.jdk.Threads;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads of a node in production. */
record NodeThreads(
        ScheduledExecutorService timer,
        ScheduledExecutorService watchdog,
        ScheduledExecutorService background,
        ScheduledExecutorService compaction,
        ExecutorService snapshots,
        ExecutorService replays,
        ExecutorService defragmentation,
        ExecutorService indexing,
        ExecutorService hashes,
        ScheduledExecutorService passwords,
        ExecutorService backups,
        ExecutorService browsing,
        ExecutorService readAhead,
        ExecutorService workers)
        implements NodeExecutors {
    /** Large reads that may wait for a worker. Further ones fail with TOO_MANY_REQUESTS. */
    static final int WAITING_READS_MAX = 16_384;

    private static final int BROWSING_THREADS = 2;
    private static final int READ_AHEAD_THREADS = 16;
    private static final int READS_AHEAD_MAX = 1024;

    private static final long STOP_SECONDS_MAX = 10;

    /**
     * @param waitingSearchesMax tasks that may wait for a thread for browsing; further ones are
     *     rejected
     */
    NodeThreads(int workerThreads, int waitingSearchesMax) {
        this(
                scheduled("metastore-timer"),
                scheduled("metastore-watchdog"),
                scheduled("metastore-background"),
                scheduled("metastore-compaction"),
                single("metastore-snapshot"),
                single("metastore-replay"),
                single("metastore-defragment"),
                single("metastore-index"),
                single("metastore-hash"),
                scheduled("metastore-password"),
                Executors.newCachedThreadPool(Threads.numbered("metastore-backup")),
                pool(
                        BROWSING_THREADS,
                        waitingSearchesMax,
                        "metastore-browse",
                        new ThreadPoolExecutor.AbortPolicy()),
                pool(
                        READ_AHEAD_THREADS,
                        READS_AHEAD_MAX,
                        "metastore-read-ahead",
                        new ThreadPoolExecutor.DiscardPolicy()),
                pool(workerThreads, WAITING_READS_MAX, "metastore-worker", NodeThreads::refuse));
    }

    private static void refuse(Runnable read, ThreadPoolExecutor pool) {
        throw EtcdError.TOO_MANY_REQUESTS.exception();
    }

    @Override
    public void close() {
        ExecutorService[] all = {
            watchdog,
            timer,
            background,
            compaction,
            replays,
            indexing,
            workers,
            browsing,
            readAhead,
            snapshots,
            defragmentation,
            hashes,
            passwords,
            backups
        };
        for (ExecutorService executor : all) {
            executor.shutdownNow();
        }
        try {
            for (ExecutorService executor : all) {
                if (!executor.awaitTermination(STOP_SECONDS_MAX, TimeUnit.SECONDS)) {
                    throw new IllegalStateException("a thread of the node does not end");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static ScheduledExecutorService scheduled(String name) {
        return new TickingThread(Threads.numbered(name));
    }

    private static ExecutorService single(String name) {
        return Executors.newSingleThreadExecutor(Threads.numbered(name));
    }

    private static ExecutorService pool(
            int threads, int waitingMax, String name, RejectedExecutionHandler full) {
        return new ThreadPoolExecutor(
                threads,
                threads,
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(waitingMax),
                Threads.numbered(name),
                full);
    }
}
