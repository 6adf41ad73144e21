package io.metastore.node.limits;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.metastore.api.etcdserverpb.Compare;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.command.Command;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.LongScanException;
import io.metastore.engine.Snapshot;
import io.metastore.engine.View;
import io.metastore.mvcc.row.IndexKey;
import io.metastore.mvcc.row.KeyRange;
import jakarta.ws.rs.PUT;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** The keys that the ranges of a write cover. The apply thread has to visit each of them. */
final class CoveredKeys {
    /** So many keys are counted on the event loop. */
    private static final int BRIEF_KEYS_MAX = 256;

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

    static CoveredKeys of(Command command) {
        return new CoveredKeys(
                switch (command.getRequestCase()) {
                    case PUT -> command.getPut();
                    case DELETE_RANGE -> command.getDeleteRange();
                    case TXN -> command.getTxn();
                    default -> command;
                });
    }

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
        return !ranges.isEmpty() || !pastRanges.isEmpty();
    }

    /** A guess, which only decides how many writes may be under way. */
    long expectedNanos(Engine engine) {
        long many = WriteTimeLimiter.OTHERS_NANOS / KEY_NANOS;
        return nanos + KEY_NANOS * (hasRanges() ? countBriefly(engine, many).orElse(many) : 0);
    }

    /** Like {@link #count}, but empty if that takes too long for an event loop. */
    OptionalLong countBriefly(Engine engine, long max) {
        try (Snapshot state = engine.briefSnapshot()) {
            boolean quick = state.countsWithoutScan() && pastRanges.isEmpty();
            long keys = count(state, quick ? max : BRIEF_KEYS_MAX);
            return keys < BRIEF_KEYS_MAX || quick ? OptionalLong.of(keys) : OptionalLong.empty();
        } catch (LongScanException manyDeleted) {
            return OptionalLong.empty();
        }
    }

    /** Counts no further than {@code max}. */
    long count(View state, long max) {
        long keys = 0;
        for (KeyRange range : ranges) {
            keys += state.countUpTo(Keyspace.LATEST, range.from(), range.to(), max - keys);
        }
        for (KeyRange range : pastRanges) {
            try (Cursor versions =
                    state.scan(
                            Keyspace.INDEX,
                            range.indexFrom(),
                            range.indexTo(),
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
