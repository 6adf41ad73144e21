package io.metastore.rest.txn;

import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.node.kv.KvService;
import io.metastore.node.kv.RepeatableWrites;
import io.metastore.node.kv.RepeatableWrites.Answer;
import io.metastore.node.kv.RequestId;
import io.metastore.node.kv.RequestIdInUseException;
import io.metastore.node.runtime.Failures;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.problem.ProblemCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Carries out txns. Those with an Idempotency-Key can be sent again and happen once. */
record Writes(KvService kv, RepeatableWrites repeatable) {
    /** Keys of this interface never meet the request ids of others. */
    private static final String CLIENT = "http";

    CompletionStage<Answer> txn(TxnRequest txn, Call call) {
        String key = call.idempotencyKey();
        if (key == null) {
            return kv.txn(txn, call.caller()).thenApply(Answer::of);
        }
        return repeatable
                .txn(txn, new RequestId(CLIENT, key, txn.toByteString()), call.caller())
                .exceptionallyCompose(
                        failure -> CompletableFuture.failedFuture(explained(failure)));
    }

    private static Throwable explained(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        return cause instanceof RequestIdInUseException
                ? ProblemCode.IDEMPOTENCY_KEY_REUSED.exception(
                        "an earlier request with this key had other content")
                : cause;
    }
}
