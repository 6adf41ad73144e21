package io.metastore.tls.member;

import io.metastore.jdk.Threads;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Threads for work of clients that would occupy an event loop for too long. By default, it uses at
 * most half of the processors. The threads end when there is nothing to do.
 */
public final class ClientThreads {
    public static final int COUNT = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

    private static final long IDLE_SECONDS_MAX = 60;

    private ClientThreads() {}

    /**
     * @param name of the threads
     */
    public static ThreadPoolExecutor create(String name, int count) {
        var threads =
                new ThreadPoolExecutor(
                        count,
                        count,
                        IDLE_SECONDS_MAX,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(),
                        Threads.named(name));
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }
}
