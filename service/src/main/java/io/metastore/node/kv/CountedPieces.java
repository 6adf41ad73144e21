package io.metastore.node.kv;

import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.node.access.Caller;
import io.metastore.node.traffic.Activity;
import java.util.concurrent.CompletionStage;

/** Counts each piece of a range as traffic of its client. */
record CountedPieces(RangePieces pieces, RangeRequest request, Caller caller)
        implements RangePieces {
    @Override
    public boolean isFinished() {
        return pieces.isFinished();
    }

    @Override
    public CompletionStage<RangeResponse> next() {
        return pieces.next().thenApply(this::counted);
    }

    private RangeResponse counted(RangeResponse piece) {
        if (caller.isMeasured()) {
            caller.count(Activity.ofResponse(request, piece));
        }
        return piece;
    }
}
