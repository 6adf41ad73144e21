package io.metastore.apply;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.command.CommandOrBuilder;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.ReadView;
import io.metastore.mvcc.row.KeyRange;
import java.util.ArrayList;
import java.util.List;

/**
 * Estimates the size of the response to a write before the write is proposed. Once it is in the
 * log, every member applies it, and it is too late to reject it.
 */
public final class AnswerSizes {
    /** What a range counts as: more keys than fit into any response. */
    private static final long ANY_NUMBER = Integer.MAX_VALUE;

    private AnswerSizes() {}

    /** The maximum number of keys in the response. */
    public static long keysMax(TxnRequest txn) {
        return Math.max(keysMax(txn.getSuccessList()), keysMax(txn.getFailureList()));
    }

    private static long keysMax(List<RequestOp> ops) {
        long keys = 0;
        for (RequestOp op : ops) {
            keys +=
                    switch (op.getRequestCase()) {
                        case REQUEST_RANGE -> keysMax(op.getRequestRange());
                        case REQUEST_PUT -> op.getRequestPut().getPrevKv() ? 1 : 0;
                        case REQUEST_DELETE_RANGE -> keysMax(op.getRequestDeleteRange());
                        case REQUEST_TXN -> keysMax(op.getRequestTxn());
                        case REQUEST_NOT_SET -> 0;
                    };
        }
        return keys;
    }

    private static long keysMax(RangeRequest range) {
        if (range.getCountOnly()) {
            return 0;
        }
        return range.getRangeEnd().isEmpty() ? 1 : ANY_NUMBER;
    }

    /** The maximum number of keys in the response to a deletion. */
    public static long keysMax(DeleteRangeRequest deletion) {
        if (!deletion.getPrevKv()) {
            return 0;
        }
        return deletion.getRangeEnd().isEmpty() ? 1 : ANY_NUMBER;
    }

    /** The ranges of several keys that a command may delete, in all its branches. */
    public static List<KeyRange> deletedRanges(CommandOrBuilder command) {
        List<KeyRange> ranges = new ArrayList<>(0);
        add(command.getDeleteRange(), ranges);
        add(command.getTxn(), ranges);
        return ranges;
    }

    private static void add(TxnRequest txn, List<KeyRange> ranges) {
        for (RequestOp op : Iterables.concat(txn.getSuccessList(), txn.getFailureList())) {
            add(op.getRequestDeleteRange(), ranges);
            if (op.hasRequestTxn()) {
                add(op.getRequestTxn(), ranges);
            }
        }
    }

    private static void add(DeleteRangeRequest deletion, List<KeyRange> ranges) {
        if (!deletion.getRangeEnd().isEmpty()) {
            ranges.add(KeyRange.of(deletion.getKey(), deletion.getRangeEnd()));
        }
    }

    /** Reserves the memory that the response to a txn needs on the present state. */
    public static void measure(ReadView view, TxnRequest txn, AnswerRoom room) {
        boolean succeeded = Compares.hold(view, txn.getCompareList());
        for (RequestOp op : succeeded ? txn.getSuccessList() : txn.getFailureList()) {
            switch (op.getRequestCase()) {
                case REQUEST_RANGE -> view.range(op.getRequestRange(), room);
                case REQUEST_PUT -> {
                    if (op.getRequestPut().getPrevKv()) {
                        measure(view, deletion(op.getRequestPut().getKey()), room);
                    }
                }
                case REQUEST_DELETE_RANGE -> measure(view, op.getRequestDeleteRange(), room);
                case REQUEST_TXN -> measure(view, op.getRequestTxn(), room);
                case REQUEST_NOT_SET -> {}
            }
        }
    }

    /** Reserves the memory that the response to a deletion needs on the present state. */
    public static void measure(ReadView view, DeleteRangeRequest deletion, AnswerRoom room) {
        if (deletion.getPrevKv()) {
            view.visit(
                    KeyRange.of(deletion.getKey(), deletion.getRangeEnd()),
                    version -> {
                        room.take(version.getSerializedSize() + AnswerRoom.VERSION_BYTES);
                        return true;
                    });
        }
    }

    private static DeleteRangeRequest deletion(ByteString key) {
        return DeleteRangeRequest.newBuilder().setKey(key).setPrevKv(true).build();
    }
}
