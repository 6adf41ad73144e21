package io.metastore.apply;

import com.google.protobuf.Message;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.apply.retries.RetryTable;
import io.metastore.command.Command;
import io.metastore.command.IdentifiedAnswer;
import io.metastore.command.IdentifiedAnswer.Outcome;
import io.metastore.lease.LeaseRows;
import java.util.function.BiFunction;

/**
 * Applies a txn that its client may have sent before. A txn that is rejected has changed nothing,
 * so it is not remembered and may be tried again.
 */
final class IdentifiedTxn {
    private IdentifiedTxn() {}

    static IdentifiedAnswer apply(
            Command command,
            ApplyContext context,
            RetryTable.Limits limits,
            BiFunction<Command, ApplyContext, Message> dispatch) {
        long clockMillis = LeaseRows.clock(context.batch());
        IdentifiedAnswer known =
                RetryTable.find(context.batch(), command.getIdentity(), clockMillis);
        if (known != null) {
            return known;
        }
        TxnResponse response = (TxnResponse) dispatch.apply(command, context);
        new RetryTable(context.batch(), clockMillis, limits).add(command.getIdentity(), response);
        return IdentifiedAnswer.newBuilder()
                .setOutcome(Outcome.APPLIED)
                .setAnswer(response)
                .build();
    }
}
