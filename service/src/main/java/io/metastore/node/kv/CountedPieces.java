package io.metastore.node.kv;

import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.node.access.Caller;
import io.metastore.node.traffic.Activity;

/** Counts each piece of a range as traffic of its client. */
record CountedPieces(RangePieces pieces, RangeRequest request, Caller caller)
        implements RangePieces {
    @Override
    public boolean isFinished() {
        return pieces.isFinished();
    }

    @Override
    public RangeResponse next() {
        RangeResponse piece = pieces.next();
        if (caller.isMeasured()) {
            caller.count(Activity.ofResponse(request, piece));
        }
        return piece;
    }
}
