package io.metastore.apply.retries;

import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.ResponseOp;
import io.metastore.api.etcdserverpb.TxnResponse;

/**
 * Reduces the response of a txn to what every member knows: the revision, the selected branch, and
 * how many keys were deleted. Only the member that received the request builds the rest.
 */
final class AnswerOutline {
    private AnswerOutline() {}

    static TxnResponse of(TxnResponse response) {
        TxnResponse.Builder outline = TxnResponse.newBuilder();
        outline.getHeaderBuilder().setRevision(response.getHeader().getRevision());
        outline.setSucceeded(response.getSucceeded());
        response.getResponsesList().forEach(op -> outline.addResponses(of(op)));
        return outline.build();
    }

    private static ResponseOp of(ResponseOp op) {
        ResponseOp.Builder outline = ResponseOp.newBuilder();
        switch (op.getResponseCase()) {
            case RESPONSE_PUT -> outline.getResponsePutBuilder();
            case RESPONSE_DELETE_RANGE ->
                    outline.getResponseDeleteRangeBuilder()
                            .setDeleted(op.getResponseDeleteRange().getDeleted());
            case RESPONSE_TXN -> outline.setResponseTxn(of(op.getResponseTxn()));
            // A member without the client leaves out the responses of ranges altogether.
            case RESPONSE_RANGE, RESPONSE_NOT_SET ->
                    outline.setResponseRange(RangeResponse.getDefaultInstance());
        }
        return outline.build();
    }
}
