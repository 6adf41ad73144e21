package io.metastore.tests.faults;

import static io.metastore.tests.client.Requests.put;

import io.grpc.StatusRuntimeException;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;

/**
 * Clients that put values continuously. Each uses one member until a request fails, and then the
 * next one.
 */
public final class Load implements AutoCloseable {
    public static final String PREFIX = "load/";

    /** Makes the log as large as the data, so that the memory engine has to create snapshots. */
    private static final String PADDING = ".".repeat(200);

    private static final int KEYS_PER_WRITER = 10;
    private static final Duration DEADLINE = Duration.ofSeconds(12);

    /** A few hundred writes per second are sufficient. More would slow down parallel tests. */
    private static final Duration WRITE_PAUSE = Duration.ofMillis(5);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);

    private final List<Member> members;
    private final History history;
    private final IntFunction<String> padding;
    private final ExecutorService threads;
    private final List<CompletableFuture<Void>> writers = new ArrayList<>();
    private volatile boolean stopped;

    public Load(Cluster cluster, History history, int writerCount) {
        this(cluster.members(), history, writerCount);
    }

    /** Uses only some of the members. */
    Load(List<Member> members, History history, int writerCount) {
        this(members, history, writerCount, number -> PADDING);
    }

    /** The same with another padding for the value of each number. */
    Load(List<Member> members, History history, int writerCount, IntFunction<String> padding) {
        this.padding = padding;
        this.members = members;
        this.history = history;
        this.threads = Executors.newFixedThreadPool(writerCount);
        for (int i = 0; i < writerCount; i++) {
            int writer = i;
            writers.add(CompletableFuture.runAsync(() -> write(writer), threads));
        }
    }

    private void write(int writer) {
        int at = writer;
        while (!stopped) {
            Client client = members.get(at % members.size()).client();
            int number = history.nextNumber();
            String key = PREFIX + writer + "/" + number % KEYS_PER_WRITER;
            Write write = new Write(key, "value " + number + padding.apply(number));
            try {
                long revision =
                        client.withDeadline(DEADLINE)
                                .kv()
                                .put(put(write.key(), write.value()))
                                .getHeader()
                                .getRevision();
                history.acknowledge(write, revision);
                Await.pause(WRITE_PAUSE);
            } catch (StatusRuntimeException e) {
                history.leaveUnknown(write);
                at++;
                client.reconnect();
                Await.pause(RETRY_PAUSE);
            }
        }
    }

    /** Waits until this number of further writes is acknowledged. */
    public void awaitProgress(int writes, Duration max) {
        int goal = history.acknowledgedCount() + writes;
        Await.until(
                writes + " more writes",
                max,
                () -> history.acknowledgedCount() >= goal || failed());
        if (failed()) {
            close();
        }
    }

    private boolean failed() {
        return writers.stream().anyMatch(CompletableFuture::isCompletedExceptionally);
    }

    @Override
    public void close() {
        stopped = true;
        writers.forEach(CompletableFuture::join);
        threads.shutdown();
    }
}
