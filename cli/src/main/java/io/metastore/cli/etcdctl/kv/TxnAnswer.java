package io.metastore.cli.etcdctl.kv;

import io.metastore.api.etcdserverpb.ResponseOp;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.cli.output.Answer;
import io.metastore.cli.output.Lines;

/** A transaction and the results of its operations. */
record TxnAnswer(TxnResponse message) implements Answer {
    @Override
    public void simple(Lines lines) {
        lines.line(message.getSucceeded() ? "SUCCESS" : "FAILURE");
        for (ResponseOp operation : message.getResponsesList()) {
            lines.line("");
            of(operation).simple(lines);
        }
    }

    @Override
    public void fields(Lines lines) {
        lines.header(message.getHeader());
        lines.field("Succeeded", message.getSucceeded());
        message.getResponsesList().forEach(operation -> of(operation).fields(lines));
    }

    private static Answer of(ResponseOp operation) {
        return switch (operation.getResponseCase()) {
            case RESPONSE_PUT -> new PutAnswer(operation.getResponsePut());
            case RESPONSE_DELETE_RANGE -> new DeleteAnswer(operation.getResponseDeleteRange());
            case RESPONSE_TXN -> new TxnAnswer(operation.getResponseTxn());
            case RESPONSE_RANGE, RESPONSE_NOT_SET -> new RangeAnswer(operation.getResponseRange());
        };
    }
}
