package io.metastore.node.limits;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.mvcc.row.KeyRange;
import java.util.ArrayList;
import java.util.List;

/** The keys that the ranges of a write cover. The apply thread has to visit each of them. */
final class CoveredKeys {
    private final List<KeyRange> ranges = new ArrayList<>();
    private int changes;

    /** Finds the ranges and the changes of a request, in both branches of a txn. */
    CoveredKeys(Message request) {
        if (request instanceof TxnRequest txn) {
            add(txn);
        } else if (request instanceof DeleteRangeRequest deletion) {
            add(deletion.getKey(), deletion.getRangeEnd());
        }
    }

    private void add(TxnRequest txn) {
        txn.getCompareList().forEach(compare -> add(compare.getKey(), compare.getRangeEnd()));
        txn.getSuccessList().forEach(this::add);
        txn.getFailureList().forEach(this::add);
    }

    private void add(RequestOp op) {
        switch (op.getRequestCase()) {
            case REQUEST_RANGE ->
                    add(op.getRequestRange().getKey(), op.getRequestRange().getRangeEnd());
            case REQUEST_DELETE_RANGE -> {
                changes++;
                add(op.getRequestDeleteRange().getKey(), op.getRequestDeleteRange().getRangeEnd());
            }
            case REQUEST_PUT -> changes++;
            case REQUEST_TXN -> add(op.getRequestTxn());
            case REQUEST_NOT_SET -> {}
        }
    }

    private void add(ByteString key, ByteString rangeEnd) {
        if (!rangeEnd.isEmpty()) {
            ranges.add(KeyRange.of(key, rangeEnd));
        }
    }

    /** The puts and deletions; at least 1. */
    int changes() {
        return Math.max(1, changes);
    }

    boolean hasRanges() {
        return !ranges.isEmpty();
    }

    /** Counts no further than {@code max}. */
    long count(View state, long max) {
        long keys = 0;
        for (KeyRange range : ranges) {
            keys += state.countUpTo(Keyspace.LATEST, range.from(), range.to(), max - keys);
        }
        return keys;
    }
}
