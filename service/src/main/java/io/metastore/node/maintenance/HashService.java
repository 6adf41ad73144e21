package io.metastore.node.maintenance;

import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.api.etcdserverpb.HashKVRequest;
import io.metastore.api.etcdserverpb.HashKVResponse;
import io.metastore.api.etcdserverpb.HashRequest;
import io.metastore.api.etcdserverpb.HashResponse;
import io.metastore.jdk.Background;
import io.metastore.metrics.Buckets;
import io.metastore.mvcc.hash.HashAnswer;
import io.metastore.mvcc.hash.StoreHash;
import io.metastore.mvcc.hash.StoreHasher;
import io.metastore.node.access.Caller;
import io.metastore.node.replication.Headers;
import io.metastore.node.runtime.CorruptionGuard;
import io.metastore.node.runtime.Failures;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.peer.HistoryHashRequest;
import io.metastore.peer.HistoryHashResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Computes hashes of this member's state, for clients and for other members. Each hash reads the
 * whole store, so a separate thread computes them one at a time. Any thread.
 */
public final class HashService {
    /** Requests in progress or waiting. Further ones are rejected. */
    static final int REQUESTS_MAX = 32;

    /** The same for each other tenant. */
    private static final int TENANT_REQUESTS_MAX = 4;

    private final StoreHasher hasher;
    private final Headers headers;
    private final CorruptionGuard guard;
    private final NodeEnvironment environment;
    private final LongConsumer stateHashes;
    private final LongConsumer historyHashes;
    private final Semaphore room;

    public HashService(
            StoreHasher hasher,
            Headers headers,
            CorruptionGuard guard,
            NodeEnvironment environment) {
        room =
                new Semaphore(
                        environment.events().tenant().get().isEmpty()
                                ? REQUESTS_MAX
                                : TENANT_REQUESTS_MAX);
        this.hasher = hasher;
        this.headers = headers;
        this.guard = guard;
        this.environment = environment;
        stateHashes =
                environment
                        .meters()
                        .durations(
                                "etcd_mvcc_hash_duration_seconds",
                                "Duration of hashing all data.",
                                Buckets.HUNDREDTHS_OF_SECONDS);
        historyHashes =
                environment
                        .meters()
                        .durations(
                                "etcd_mvcc_hash_rev_duration_seconds",
                                "Duration of hashing the history up to a revision.",
                                Buckets.HUNDREDTHS_OF_SECONDS);
    }

    /** The hash of the history at a revision, the same number as etcd's. */
    public CompletionStage<HashKVResponse> hashKv(HashKVRequest request, Caller caller) {
        return caller.administering(
                request,
                () ->
                        compute(() -> hasher.at(request.getRevision()), historyHashes)
                                .thenApplyAsync(this::response, caller.executor()));
    }

    /** The hash of the whole replicated state. */
    public CompletionStage<HashResponse> hash(HashRequest request, Caller caller) {
        return caller.administering(
                request,
                () ->
                        compute(hasher::ofState, stateHashes)
                                .thenApplyAsync(this::stateResponse, caller.executor()));
    }

    private HashResponse stateResponse(HashAnswer answer) {
        return HashResponse.newBuilder()
                .setHeader(headers.apply(answer.currentRevision()))
                .setHash(answer.hash().hash())
                .build();
    }

    /** Answers another member. A revision that cannot be read here has no known hash. */
    public CompletionStage<HistoryHashResponse> answer(HistoryHashRequest request) {
        if (request.getRecordedByCompaction()) {
            return CompletableFuture.completedStage(
                    HashMessages.encode(hasher.ofCompaction(request.getRevision())));
        }
        return computed(request.getRevision())
                .thenApply(HashMessages::encode)
                .exceptionally(HashService::unknownIfRefused);
    }

    private static HistoryHashResponse unknownIfRefused(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        if (cause instanceof EtcdException) {
            return HashMessages.encode(null);
        }
        throw new CompletionException(failure);
    }

    /**
     * Like {@link #hashKv}, but always computes, even when a compaction recorded the hash.
     * Completes on the thread that computed.
     */
    CompletionStage<HashAnswer> computed(long revision) {
        return compute(() -> hasher.computedAt(revision), historyHashes);
    }

    /** The hashes that the last compactions recorded. */
    List<StoreHash> ofCompactionsNewestFirst() {
        return hasher.compactionsNewestFirst();
    }

    private HashKVResponse response(HashAnswer answer) {
        return HashKVResponse.newBuilder()
                .setHeader(headers.apply(answer.currentRevision()))
                .setHash(answer.hash().hash())
                .setCompactRevision(answer.hash().compactRevision())
                .setHashRevision(answer.hash().revision())
                .build();
    }

    private CompletionStage<HashAnswer> compute(Supplier<HashAnswer> work, LongConsumer tookNanos) {
        if (!room.tryAcquire()) {
            return CompletableFuture.failedFuture(new EtcdException(EtcdError.TOO_MANY_REQUESTS));
        }
        return CompletableFuture.supplyAsync(
                        () -> {
                            long startNanos = environment.nanoTime().getAsLong();
                            HashAnswer answer = guard.read(work);
                            tookNanos.accept(environment.nanoTime().getAsLong() - startNanos);
                            return answer;
                        },
                        environment.executors().hashes())
                .whenComplete((answer, failure) -> room.release())
                .whenComplete(Background::reportError);
    }
}
