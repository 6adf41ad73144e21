package io.metastore.node.kv;

import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeRequest.SortTarget;
import io.metastore.api.etcdserverpb.RangeResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A range that is not sorted by key. The order is known only when all keys have been read, so the
 * pieces are cut from the complete response.
 */
final class SortedPieces implements RangePieces {
    private final RangeResponse whole;
    private final int pieceBytes;
    private int sent;
    private boolean finished;

    SortedPieces(RangeResponse whole, int pieceBytes) {
        this.whole = whole;
        this.pieceBytes = pieceBytes;
    }

    static boolean isWanted(RangeRequest request) {
        return request.getSortTarget() != SortTarget.KEY && !request.getCountOnly();
    }

    @Override
    public boolean isFinished() {
        return finished;
    }

    @Override
    public CompletionStage<RangeResponse> next() {
        return CompletableFuture.completedFuture(cut());
    }

    private RangeResponse cut() {
        RangeResponse.Builder piece = RangeResponse.newBuilder();
        long bytes = 0;
        while (sent < whole.getKvsCount() && bytes < pieceBytes) {
            bytes += whole.getKvs(sent).getSerializedSize();
            piece.addKvs(whole.getKvs(sent++));
        }
        finished = sent == whole.getKvsCount();
        return finished
                ? piece.setHeader(whole.getHeader())
                        .setMore(whole.getMore())
                        .setCount(whole.getCount())
                        .build()
                : piece.build();
    }
}
