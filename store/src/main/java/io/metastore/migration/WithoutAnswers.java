package io.metastore.migration;

import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.command.Command;
import java.util.List;

/**
 * Rewrites requests so that they make the same changes with a minimal response. No client waits for
 * the response, and it could be larger than memory.
 */
final class WithoutAnswers {
    private WithoutAnswers() {}

    static Command command(Command command) {
        Command.Builder quiet = command.toBuilder();
        switch (command.getRequestCase()) {
            case PUT -> quiet.getPutBuilder().setPrevKv(false);
            case DELETE_RANGE -> quiet.getDeleteRangeBuilder().setPrevKv(false);
            case TXN -> quiet.setTxn(txn(command.getTxn()));
            default -> {}
        }
        return quiet.build();
    }

    private static TxnRequest txn(TxnRequest txn) {
        return txn.toBuilder()
                .clearSuccess()
                .addAllSuccess(ops(txn.getSuccessList()))
                .clearFailure()
                .addAllFailure(ops(txn.getFailureList()))
                .build();
    }

    private static List<RequestOp> ops(List<RequestOp> ops) {
        return ops.stream().map(WithoutAnswers::op).toList();
    }

    private static RequestOp op(RequestOp op) {
        RequestOp.Builder quiet = op.toBuilder();
        switch (op.getRequestCase()) {
            case REQUEST_RANGE -> quiet.setRequestRange(range(op.getRequestRange()));
            case REQUEST_PUT -> quiet.getRequestPutBuilder().setPrevKv(false);
            case REQUEST_DELETE_RANGE -> quiet.getRequestDeleteRangeBuilder().setPrevKv(false);
            case REQUEST_TXN -> quiet.setRequestTxn(txn(op.getRequestTxn()));
            case REQUEST_NOT_SET -> {}
        }
        return quiet.build();
    }

    /** Keeps the revision, because a compacted revision makes the whole txn fail. */
    private static RangeRequest range(RangeRequest range) {
        return RangeRequest.newBuilder()
                .setKey(range.getKey())
                .setRevision(range.getRevision())
                .setCountOnly(true)
                .build();
    }
}
