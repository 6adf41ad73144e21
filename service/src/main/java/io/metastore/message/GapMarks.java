package io.metastore.message;

import io.metastore.api.etcdserverpb.ResponseOp;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.api.mvccpb.KeyValue;
import java.util.Iterator;
import java.util.List;

/** Puts a mark where the head of a response lacks keys, so that its JSON can be cut there. */
public final class GapMarks {
    /** No key has this version. */
    public static final KeyValue MARK = KeyValue.newBuilder().setVersion(-1).build();

    private GapMarks() {}

    /**
     * The head of a txn with a mark in each gap.
     *
     * @param gapBytes for each range, also those of nested txns, the size of the keys that it lacks
     */
    public static TxnResponse marked(TxnResponse head, List<Long> gapBytes) {
        TxnResponse.Builder txn = head.toBuilder();
        mark(txn, gapBytes.iterator());
        return txn.build();
    }

    private static void mark(TxnResponse.Builder txn, Iterator<Long> gapBytes) {
        for (ResponseOp.Builder operation : txn.getResponsesBuilderList()) {
            if (operation.hasResponseTxn()) {
                mark(operation.getResponseTxnBuilder(), gapBytes);
            } else if (gapBytes.next() > 0) {
                operation.getResponseRangeBuilder().addKvs(MARK);
            }
        }
    }
}
