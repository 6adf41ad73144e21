package io.metastore.node.kv;

import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.mvcc.RangeChunks;
import io.metastore.mvcc.ReadTxn;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Reads a range in pieces, all at one revision. The number of keys doubles or halves with the size
 * of the previous piece, so that messages stay near the wanted size. A negative limit asks for
 * everything in one piece. Used by one thread at a time.
 */
final class RangeReader implements RangePieces {
    private static final long FIRST_KEYS = 10;

    /** Keys in one piece, however small they are, so that a piece does not occupy its thread. */
    private static final long KEYS_MAX = 10_000;

    private final KvReader reader;
    private final RangeChunks range;
    private final long revision;
    private final int pieceBytes;
    private final Executor executor;
    private long keys;

    /**
     * @param txn gives the revision that all pieces are read at
     * @param pieceBytes the wanted size of a piece
     */
    RangeReader(
            KvReader reader, ReadTxn txn, RangeRequest request, int pieceBytes, Executor executor) {
        this.executor = executor;
        this.reader = reader;
        this.range = txn.chunks(request);
        this.revision = txn.revision();
        this.pieceBytes = pieceBytes;
        this.keys = request.getLimit() < 0 ? Long.MAX_VALUE : FIRST_KEYS;
    }

    @Override
    public boolean isFinished() {
        return range.isFinished();
    }

    @Override
    public CompletionStage<RangeResponse> next() {
        return reader.next(range, keys, executor).thenApply(this::arrived);
    }

    private RangeResponse arrived(RangeResponse piece) {
        int size = piece.getSerializedSize();
        if (size < pieceBytes / 2) {
            keys = Math.min(KEYS_MAX, keys * 2);
        } else if (size > 2L * pieceBytes) {
            keys = Math.max(1, keys / 2);
        }
        return range.isFinished()
                ? piece.toBuilder().setHeader(reader.header(revision)).build()
                : piece;
    }
}
