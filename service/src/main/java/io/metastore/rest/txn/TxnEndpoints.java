package io.metastore.rest.txn;

import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.input.JsonInput;
import io.metastore.input.TxnInput;
import io.metastore.node.kv.KvService;
import io.metastore.node.kv.ListingTail;
import io.metastore.node.kv.RepeatableWrites;
import io.metastore.node.kv.RepeatableWrites.Answer;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.exchange.Failed;
import io.metastore.rest.exchange.JsonReply;
import io.metastore.rest.exchange.Reply;
import io.metastore.rest.json.EntryJson;
import io.metastore.rest.json.JsonContent;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Batches and txns. Event loop. */
public final class TxnEndpoints {
    private static final int OK = 200;

    private final Writes writes;

    public TxnEndpoints(KvService kv, RepeatableWrites repeatable) {
        this.writes = new Writes(kv, repeatable);
    }

    public CompletionStage<Reply> batch(Call call) {
        call.refuseConditions();
        EntryJson entries = new EntryJson(call.parameters().encoding(), true);
        return call.json()
                .thenApply(Batch::read)
                .thenCompose(
                        batch ->
                                run(batch, call)
                                        .thenApply(result -> reply(batch, result, entries)));
    }

    private CompletionStage<Writes.Result> run(Batch batch, Call call) {
        return writes.listingTxn(batch.txn(), call)
                .thenCompose(
                        result -> {
                            ListingTail tail = result.tail();
                            if (tail == null || result.answer().response().getSucceeded()) {
                                return CompletableFuture.completedFuture(result);
                            }
                            // A refusal needs the keys of all conditions. The batch only reads, so
                            // it can run again.
                            tail.close();
                            return writes.txn(batch.txn(), call)
                                    .thenApply(whole -> new Writes.Result(whole, null));
                        });
    }

    private static Reply reply(Batch batch, Writes.Result result, EntryJson entries) {
        Answer answer = result.answer();
        TxnResponse response = answer.response();
        if (!response.getSucceeded()) {
            return new Failed(
                    answer.repeated() ? Batch.REFUSED_BEFORE : batch.refusal(response, entries));
        }
        return document(
                result,
                entries,
                JsonContent.object(
                        json ->
                                new TxnJson(entries)
                                        .responses(json, "results", response.getResponsesList())));
    }

    public CompletionStage<Reply> txn(Call call) {
        call.refuseConditions();
        EntryJson entries = new EntryJson(call.parameters().encoding(), true);
        return call.json()
                .thenApply(TxnEndpoints::txn)
                .thenCompose(txn -> writes.listingTxn(txn, call))
                .thenApply(result -> reply(result, entries));
    }

    private static Reply reply(Writes.Result result, EntryJson entries) {
        TxnResponse response = result.answer().response();
        return document(result, entries, json -> new TxnJson(entries).write(json, response));
    }

    private static TxnRequest txn(JsonInput input) {
        TxnRequest txn = TxnInput.read(input);
        input.end();
        return txn;
    }

    private static Reply document(Writes.Result result, EntryJson entries, JsonContent content) {
        Answer answer = result.answer();
        var head =
                new JsonReply(
                        OK,
                        answer.response().getHeader().getRevision(),
                        answer.response().getSerializedSize(),
                        content,
                        headers(answer));
        ListingTail tail = result.tail();
        return tail == null ? head : new ListingReply(head, tail, entries);
    }

    private static Map<String, String> headers(Answer answer) {
        if (answer.repeated()) {
            return Map.of("Idempotency-Replayed", "true");
        }
        return answer.rememberedSeconds() == 0
                ? Map.of()
                : Map.of(
                        "Idempotency-Remembered-Seconds",
                        Long.toString(answer.rememberedSeconds()));
    }
}
