package io.metastore.node.kv;

import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.apply.TxnReads;
import io.metastore.engine.LongScanException;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.MvccStore;
import io.metastore.mvcc.PageCounts;
import io.metastore.mvcc.RangeChunks;
import io.metastore.mvcc.ReadTxn;
import io.metastore.node.replication.Headers;
import io.metastore.node.runtime.CorruptionGuard;
import io.metastore.node.runtime.NodeStats;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Reads keys from the applied state; the caller has waited for a read point if it needs one. Small
 * ranges are read on the caller's thread. A worker reads large ones, those among many deleted rows,
 * and streams. Any thread.
 */
public final class KvReader {
    /** Rows that a range may touch on the caller's thread. */
    static final long ROWS_ON_CALLER_MAX = 256;

    /** A range that is larger waits for this much memory first, and then for more. */
    private static final long EXPECTED_BYTES_MAX = 2 << 20;

    private final MvccStore store;
    private final ResponseBuilder answers;
    private final CorruptionGuard guard;
    private final Headers headers;
    private final NodeStats stats;
    private final PageCounts counts = new PageCounts();

    public KvReader(
            MvccStore store,
            ResponseBuilder answers,
            CorruptionGuard guard,
            Headers headers,
            NodeStats stats) {
        this.store = store;
        this.answers = answers;
        this.guard = guard;
        this.headers = headers;
        this.stats = stats;
    }

    CompletionStage<RangeResponse> range(RangeRequest request, Executor executor) {
        stats.ranged();
        long expectedBytes = 0;
        try (ReadTxn txn = store.readBriefly()) {
            if (txn.isAtMost(request, ROWS_ON_CALLER_MAX)) {
                // Without memory for large values, reading them would only delay other clients.
                expectedBytes =
                        answers.isMemoryShort() ? txn.bytesUpTo(request, EXPECTED_BYTES_MAX) : 0;
                RangeResponse response =
                        answers.needsMemory(expectedBytes)
                                ? null
                                : answers.build(
                                        room -> respond(txn, () -> txn.range(request, room)));
                if (response != null) {
                    return CompletableFuture.completedFuture(response);
                }
            }
        } catch (LongScanException e) {
            // The worker has the time.
        }
        // Opens a view of its own: one passed along would stay open if the task were dropped.
        return answers.buildLarge(room -> read(request, room), expectedBytes, executor);
    }

    private RangeResponse read(RangeRequest request, AnswerRoom room) {
        try (ReadTxn txn = store.read()) {
            return respond(txn, () -> txn.page(request, room, counts));
        }
    }

    private RangeResponse respond(ReadTxn txn, Supplier<RangeResponse> range) {
        return stats.times().range(() -> guard.read(range)).toBuilder()
                .setHeader(headers.apply(txn.revision()))
                .build();
    }

    /** Runs a txn that writes nothing. */
    CompletionStage<TxnResponse> txn(TxnRequest request, Executor executor) {
        return answers.buildLarge(room -> read(request, room), executor);
    }

    private TxnResponse read(TxnRequest request, AnswerRoom room) {
        try (ReadTxn txn = store.read()) {
            return guard.read(
                    () -> TxnReads.read(txn, request, headers.apply(txn.revision()), room));
        }
    }

    /** Opens a range that is to be read in pieces, all at the present revision. */
    CompletionStage<RangeReader> open(RangeRequest request, int pieceBytes, Executor executor) {
        Supplier<RangeReader> opening = () -> reader(request, pieceBytes, executor);
        return RangeChunks.countsFirst(request)
                ? answers.buildLarge(room -> guard.read(opening), executor)
                : CompletableFuture.completedFuture(opening.get());
    }

    private RangeReader reader(RangeRequest request, int pieceBytes, Executor executor) {
        try (ReadTxn txn = store.read()) {
            return new RangeReader(this, txn, request, pieceBytes, executor);
        }
    }

    ResponseHeader header(long revision) {
        return headers.apply(revision);
    }

    /** Reads the next keys of an open range. */
    CompletionStage<RangeResponse> next(RangeChunks range, long keysMax, Executor executor) {
        return answers.buildLarge(
                room -> {
                    try (ReadTxn txn = store.read()) {
                        return guard.read(() -> range.next(txn, keysMax, room));
                    }
                },
                executor);
    }
}
