package io.metastore.node.kv;

import com.google.protobuf.Message;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeRequest.SortTarget;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.apply.TxnReads;
import io.metastore.engine.LongScanException;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.MvccStore;
import io.metastore.mvcc.PageCounts;
import io.metastore.mvcc.PieceBudget;
import io.metastore.mvcc.RangePiece;
import io.metastore.mvcc.RangeRest;
import io.metastore.mvcc.ReadTxn;
import io.metastore.node.access.Caller;
import io.metastore.node.replication.Headers;
import io.metastore.node.runtime.CorruptionGuard;
import io.metastore.node.runtime.Failures;
import io.metastore.node.runtime.HeldSnapshot;
import io.metastore.node.runtime.NodeStats;
import io.metastore.node.runtime.TaskScheduler;
import io.metastore.sharing.SharedCache;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads keys from the applied state; the caller has waited for a read point if it needs one. Small
 * ranges are read on the caller's thread. A worker reads large ones, and those among many deleted
 * rows. What is read counts for the caller's traffic and rate. Any thread.
 */
public final class KvReader {
    /** Rows that a range may touch on the caller's thread. */
    static final long ROWS_ON_CALLER_MAX = 256;

    /** About so much of a response is in memory at a time. */
    static final long PIECE_BYTES = 512 << 10;

    /** No piece is larger than one of so many parts of the memory for messages. */
    private static final int PIECES_IN_MEMORY_MIN = 16;

    /** The pause before a piece that has found a queue full tries again. */
    private static final long RETRY_MILLIS = 100;

    /** How much of a response its head may have. */
    enum Extent {
        WHOLE,
        FIRST_PIECE
    }

    /** Makes a response of its ranges, which the function evaluates in the state. */
    private interface Responder<T> {
        T respond(ReadTxn txn, Function<RangeRequest, RangeResponse> ranges);
    }

    private final MvccStore store;
    private final ResponseBuilder answers;
    private final CorruptionGuard guard;
    private final Headers headers;
    private final NodeStats stats;
    private final TaskScheduler timer;
    private final PageCounts counts;

    public KvReader(
            MvccStore store,
            ResponseBuilder answers,
            CorruptionGuard guard,
            Headers headers,
            NodeStats stats,
            TaskScheduler timer,
            SharedCache.Share cache) {
        counts = new PageCounts(cache);
        this.store = store;
        this.answers = answers;
        this.guard = guard;
        this.headers = headers;
        this.stats = stats;
        this.timer = timer;
    }

    CompletionStage<Listing<RangeResponse>> range(
            RangeRequest request, Extent extent, Caller caller) {
        stats.ranged();
        long expectedBytes = 0;
        try (ReadTxn txn = store.readBriefly()) {
            // Sorting by value reads all values, however few of them the first piece takes.
            if (request.getSortTarget() != SortTarget.VALUE
                    && txn.isAtMost(request, ROWS_ON_CALLER_MAX)) {
                // Without memory for large values, reading them would only delay other clients.
                expectedBytes = answers.isMemoryShort() ? txn.bytesUpTo(request, pieceBytes()) : 0;
                RangePiece piece =
                        answers.needsMemory(expectedBytes)
                                ? null
                                : answers.build(room -> firstPiece(txn, request, room));
                if (piece != null && piece.rest() == null) {
                    RangeResponse response = withHeader(txn, piece.response());
                    caller.received(request, response);
                    return CompletableFuture.completedFuture(Listing.whole(response));
                }
            }
        } catch (LongScanException e) {
            // The worker has the time.
        }
        long headBytes = extent == Extent.WHOLE ? Long.MAX_VALUE : pieceBytes(request);
        Responder<RangeResponse> responder =
                (txn, ranges) -> withHeader(txn, stats.times().range(() -> ranges.apply(request)));
        // Opens a view of its own: one passed along would stay open if the task were dropped.
        return answers.buildLarge(
                room -> begin(request, responder, new PieceBudget(room, headBytes), caller),
                expectedBytes,
                caller.executor());
    }

    /** Runs a txn that writes nothing. */
    CompletionStage<Listing<TxnResponse>> txn(TxnRequest request, Extent extent, Caller caller) {
        long headBytes = extent == Extent.WHOLE ? Long.MAX_VALUE : pieceBytes(request);
        Responder<TxnResponse> responder =
                (txn, ranges) -> TxnReads.read(txn, request, headers.apply(txn.revision()), ranges);
        return answers.buildLarge(
                room -> begin(request, responder, new PieceBudget(room, headBytes), caller),
                caller.executor());
    }

    /** A response that has begun cannot be refused any more, so it waits until it is closed. */
    CompletionStage<RangePiece> nextPiece(HeldSnapshot snapshot, RangeRest rest, Caller caller) {
        long bytes = pieceBytes(rest.request());
        Function<AnswerRoom, RangePiece> read =
                room -> {
                    var budget = new PieceBudget(room, bytes);
                    RangePiece piece =
                            guard.read(() -> snapshot.read(txn -> txn.nextPiece(rest, budget)));
                    caller.received(rest.request(), piece.response());
                    return piece;
                };
        long expectedBytes = answers.isMemoryShort() ? Math.min(bytes, rest.bytes()) : 0;
        return answers.buildLarge(read, expectedBytes, caller.executor())
                .exceptionallyCompose(
                        failure ->
                                isBusy(failure) && !snapshot.isClosed()
                                        ? timer.pause(RETRY_MILLIS, caller.executor())
                                                .thenCompose(
                                                        over -> nextPiece(snapshot, rest, caller))
                                        : CompletableFuture.failedFuture(failure));
    }

    private static boolean isBusy(Throwable failure) {
        return Failures.is(failure, EtcdError.TOO_MANY_REQUESTS)
                || Failures.is(failure, EtcdError.TENANT_SHARE);
    }

    private RangePiece firstPiece(ReadTxn txn, RangeRequest request, AnswerRoom room) {
        var budget = new PieceBudget(room, pieceBytes());
        return stats.times().range(() -> guard.read(() -> txn.firstPiece(request, budget)));
    }

    /** Reads the head of a response, and keeps its snapshot if keys are left. */
    private <T extends Message> Listing<T> begin(
            Message request, Responder<T> responder, PieceBudget budget, Caller caller) {
        // Thousands of reads may have waited for memory while their clients gave up.
        if (caller.hasCanceled()) {
            throw EtcdError.CANCELED.exception();
        }
        List<RangePiece> pieces = new ArrayList<>();
        Function<ReadTxn, T> read =
                txn ->
                        responder.respond(
                                txn,
                                range -> {
                                    RangePiece piece = txn.firstPiece(range, budget, counts);
                                    pieces.add(piece);
                                    return piece.response();
                                });
        var snapshot = new HeldSnapshot(store);
        ListingTail tail = null;
        try {
            T head = guard.read(() -> snapshot.read(read));
            caller.received(request, head);
            if (pieces.stream().anyMatch(piece -> piece.rest() != null)) {
                snapshot.releaseWhenIdle(timer);
                tail = new ListingTail(this, snapshot, pieces, caller);
            }
            return new Listing<>(head, tail);
        } finally {
            if (tail == null) {
                snapshot.close();
            }
        }
    }

    private RangeResponse withHeader(ReadTxn txn, RangeResponse range) {
        return range.toBuilder().setHeader(headers.apply(txn.revision())).build();
    }

    private long pieceBytes() {
        return Math.min(PIECE_BYTES, largestPieceBytes());
    }

    /** Each piece of a sorted range passes over all its keys, so there should be few. */
    private long pieceBytes(RangeRequest request) {
        return request.getSortTarget() == SortTarget.KEY ? pieceBytes() : largestPieceBytes();
    }

    private long pieceBytes(TxnRequest txn) {
        return Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                .mapToLong(
                        operation ->
                                operation.hasRequestTxn()
                                        ? pieceBytes(operation.getRequestTxn())
                                        : pieceBytes(operation.getRequestRange()))
                .max()
                .orElse(pieceBytes());
    }

    private long largestPieceBytes() {
        return Math.max(1, answers.memory().bytesMax() / PIECES_IN_MEMORY_MIN);
    }
}
