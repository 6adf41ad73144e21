package io.metastore.apply;

import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.api.etcdserverpb.ResponseOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.ReadView;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Evaluates read-only txns. They do not go through the log. */
public final class TxnReads {
    private TxnReads() {}

    /** Whether both branches consist of nothing but ranges and nested txns that are read-only. */
    public static boolean isReadOnly(TxnRequest txn) {
        return onlyReads(txn.getSuccessList()) && onlyReads(txn.getFailureList());
    }

    /** The number of compares and operations, in both branches and at all depths. */
    public static int size(TxnRequest txn) {
        return txn.getCompareCount()
                + Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                        .mapToInt(op -> op.hasRequestTxn() ? 1 + size(op.getRequestTxn()) : 1)
                        .sum();
    }

    /**
     * Whether a read-only txn may read the local state: it has at least one range, and all of them
     * are serializable. A txn without operations is linearizable, so that its compares never use
     * stale data. So is one with a nested txn, as in etcd.
     */
    public static boolean isSerializable(TxnRequest txn) {
        return txn.getSuccessCount() + txn.getFailureCount() > 0
                && allSerializable(txn.getSuccessList())
                && allSerializable(txn.getFailureList());
    }

    /**
     * Evaluates a read-only txn.
     *
     * @param ranges evaluates each range of the chosen branch in the view
     * @throws io.metastore.api.EtcdException if a range refers to a compacted or future revision
     */
    public static TxnResponse read(
            ReadView view,
            TxnRequest txn,
            ResponseHeader header,
            Function<RangeRequest, RangeResponse> ranges) {
        boolean succeeded = Compares.hold(view, txn.getCompareList());
        TxnResponse.Builder response =
                TxnResponse.newBuilder().setHeader(header).setSucceeded(succeeded);
        for (RequestOp op : succeeded ? txn.getSuccessList() : txn.getFailureList()) {
            if (op.hasRequestTxn()) {
                response.addResponsesBuilder()
                        .setResponseTxn(
                                read(
                                        view,
                                        op.getRequestTxn(),
                                        ResponseHeader.getDefaultInstance(),
                                        ranges));
            } else {
                checkRevision(view, op.getRequestRange());
                response.addResponses(operation(view, ranges.apply(op.getRequestRange())));
            }
        }
        return response.build();
    }

    /** Throws if a range in a txn refers to a revision that cannot be read. */
    static void checkRevision(ReadView view, RangeRequest request) {
        if (request.getRevision() != 0) {
            view.checkRevision(request.getRevision());
        }
    }

    /** Evaluates one range of a txn. Its header has only the revision. */
    static ResponseOp range(ReadView view, RangeRequest request, AnswerRoom room) {
        return operation(view, view.range(request, room));
    }

    private static ResponseOp operation(ReadView view, RangeResponse range) {
        RangeResponse response = range.toBuilder().setHeader(header(view.revision())).build();
        return ResponseOp.newBuilder().setResponseRange(response).build();
    }

    /** Returns the header for an operation in a txn. */
    static ResponseHeader header(long revision) {
        return ResponseHeader.newBuilder().setRevision(revision).build();
    }

    private static boolean onlyReads(List<RequestOp> ops) {
        for (RequestOp op : ops) {
            if (op.hasRequestTxn() ? !isReadOnly(op.getRequestTxn()) : !op.hasRequestRange()) {
                return false;
            }
        }
        return true;
    }

    private static boolean allSerializable(List<RequestOp> ops) {
        return ops.stream().allMatch(op -> op.getRequestRange().getSerializable());
    }
}
