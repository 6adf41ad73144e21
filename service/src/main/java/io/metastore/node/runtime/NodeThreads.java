package io.metastore.node.runtime;

import io.metastore.api.EtcdError;
import io.metastore.jdk.Threads;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads of a node in production. */
final class NodeThreads implements NodeExecutors {
    /** Large reads that may wait for a worker. Further ones fail with TOO_MANY_REQUESTS. */
    static final int WAITING_READS_MAX = 16_384;

    private static final int BROWSING_THREADS = 2;
    private static final int READ_AHEAD_THREADS = 16;
    private static final int READS_AHEAD_MAX = 1024;

    private static final long STOP_SECONDS_MAX = 10;

    private final ScheduledExecutorService timer = scheduled("metastore-timer");
    private final ScheduledExecutorService watchdog = scheduled("metastore-watchdog");
    private final ScheduledExecutorService background = scheduled("metastore-background");
    private final ScheduledExecutorService compaction = scheduled("metastore-compaction");
    private final ExecutorService snapshots = single("metastore-snapshot");
    private final ExecutorService replays = single("metastore-replay");
    private final ExecutorService defragmentation = single("metastore-defragment");
    private final ExecutorService indexing = single("metastore-index");
    private final ExecutorService hashes = single("metastore-hash");
    private final ScheduledExecutorService passwords = scheduled("metastore-password");
    private final ExecutorService backups =
            Executors.newCachedThreadPool(Threads.numbered("metastore-backup"));
    private final ExecutorService undos =
            Executors.newCachedThreadPool(Threads.numbered("metastore-undo"));
    private final ExecutorService readAhead =
            pool(
                    READ_AHEAD_THREADS,
                    READS_AHEAD_MAX,
                    "metastore-read-ahead",
                    new ThreadPoolExecutor.DiscardPolicy());
    private final ExecutorService browsing;
    private final ExecutorService workers;

    /**
     * @param waitingSearchesMax tasks that may wait for a thread for browsing; further ones are
     *     rejected
     */
    NodeThreads(int workerThreads, int waitingSearchesMax) {
        browsing =
                pool(
                        BROWSING_THREADS,
                        waitingSearchesMax,
                        "metastore-browse",
                        new ThreadPoolExecutor.AbortPolicy());
        workers = pool(workerThreads, WAITING_READS_MAX, "metastore-worker", NodeThreads::refuse);
    }

    private static void refuse(Runnable read, ThreadPoolExecutor pool) {
        throw EtcdError.TOO_MANY_REQUESTS.exception();
    }

    @Override
    public ScheduledExecutorService timer() {
        return timer;
    }

    @Override
    public ScheduledExecutorService watchdog() {
        return watchdog;
    }

    @Override
    public ScheduledExecutorService background() {
        return background;
    }

    @Override
    public ScheduledExecutorService compaction() {
        return compaction;
    }

    @Override
    public ScheduledExecutorService passwords() {
        return passwords;
    }

    @Override
    public Executor snapshots() {
        return snapshots;
    }

    @Override
    public Executor replays() {
        return replays;
    }

    @Override
    public Executor defragmentation() {
        return defragmentation;
    }

    @Override
    public Executor indexing() {
        return indexing;
    }

    @Override
    public Executor hashes() {
        return hashes;
    }

    @Override
    public Executor backups() {
        return backups;
    }

    @Override
    public Executor undos() {
        return undos;
    }

    @Override
    public Executor browsing() {
        return browsing;
    }

    @Override
    public Executor readAhead() {
        return readAhead;
    }

    @Override
    public Executor workers() {
        return workers;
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
            backups,
            undos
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
