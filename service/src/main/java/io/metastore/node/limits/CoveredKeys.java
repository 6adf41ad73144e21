package io.metastore.node.limits;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.metastore.api.etcdserverpb.Compare;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.mvcc.row.IndexKey;
import io.metastore.mvcc.row.KeyRange;
import java.util.ArrayList;
import java.util.List;

/** The keys that the ranges of a write cover. The apply thread has to visit each of them. */
final class CoveredKeys {
    private static final long OPERATION_NANOS = 20_000;
    private static final long KEY_NANOS = 5000;
    private static final long BYTE_NANOS = 2;

    /** The time for a value whose size the request does not show. */
    private static final long VALUE_NANOS = 200_000;

    private final List<KeyRange> ranges = new ArrayList<>();

    /** Those at an earlier revision, which also pass the keys that have been deleted. */
    private final List<KeyRange> pastRanges = new ArrayList<>();

    private long nanos;
    private int changes;

    /** Finds the ranges and the changes of a request, in both branches of a txn. */
    CoveredKeys(Message request) {
        nanos = OPERATION_NANOS + BYTE_NANOS * request.getSerializedSize();
        if (request instanceof TxnRequest txn) {
            add(txn);
        } else if (request instanceof DeleteRangeRequest deletion) {
            add(deletion.getKey(), deletion.getRangeEnd());
        } else if (request instanceof PutRequest put) {
            add(put);
        }
    }

    private void add(PutRequest put) {
        nanos += put.getIgnoreValue() || put.getPrevKv() ? VALUE_NANOS : OPERATION_NANOS;
    }

    private void add(RangeRequest range) {
        if (range.getRevision() > 0 && !range.getRangeEnd().isEmpty()) {
            pastRanges.add(KeyRange.of(range.getKey(), range.getRangeEnd()));
        } else {
            add(range.getKey(), range.getRangeEnd());
        }
    }

    private void add(TxnRequest txn) {
        for (Compare compare : txn.getCompareList()) {
            add(compare.getKey(), compare.getRangeEnd());
            nanos += compare.getTarget() == Compare.CompareTarget.VALUE ? VALUE_NANOS : 0;
        }
        txn.getSuccessList().forEach(this::add);
        txn.getFailureList().forEach(this::add);
    }

    private void add(RequestOp op) {
        switch (op.getRequestCase()) {
            case REQUEST_RANGE -> add(op.getRequestRange());
            case REQUEST_DELETE_RANGE -> {
                changes++;
                add(op.getRequestDeleteRange().getKey(), op.getRequestDeleteRange().getRangeEnd());
            }
            case REQUEST_PUT -> {
                changes++;
                add(op.getRequestPut());
            }
            case REQUEST_TXN -> add(op.getRequestTxn());
            case REQUEST_NOT_SET -> {}
        }
    }

    private void add(ByteString key, ByteString rangeEnd) {
        nanos += OPERATION_NANOS;
        if (!rangeEnd.isEmpty()) {
            ranges.add(KeyRange.of(key, rangeEnd));
        }
    }

    /** The puts and deletions; at least 1. */
    int changes() {
        return Math.max(1, changes);
    }

    boolean hasRanges() {
        return !ranges.isEmpty() || hasPastRanges();
    }

    boolean hasPastRanges() {
        return !pastRanges.isEmpty();
    }

    /** A guess, which only decides how many writes may be under way. */
    long expectedNanos(long keys) {
        return nanos + keys * KEY_NANOS;
    }

    /** Counts no further than {@code max}. */
    long count(View state, long max) {
        long keys = 0;
        for (KeyRange range : ranges) {
            keys += state.countUpTo(Keyspace.LATEST, range.from(), range.to(), max - keys);
        }
        for (KeyRange range : pastRanges) {
            byte[] to = range.to() == null ? null : IndexKey.startOf(range.to());
            try (Cursor versions =
                    state.scan(
                            Keyspace.INDEX,
                            IndexKey.startOf(range.from()),
                            to,
                            Direction.FORWARD)) {
                for (boolean more = versions.next();
                        more && keys < max;
                        more = versions.skipTo(IndexKey.afterSameKey(versions.key()))) {
                    keys++;
                }
            }
        }
        return keys;
    }
}
