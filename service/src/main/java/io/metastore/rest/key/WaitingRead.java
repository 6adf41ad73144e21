package io.metastore.rest.key;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.input.Range;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.key.KeyAnswer.Outcome;
import io.metastore.watch.WatchHub;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Reads a key as soon as it has changed after a revision that the client knows. For clients that
 * cannot receive events. Event loop.
 */
final class WaitingRead {
    private final KeyOperations keys;
    private final WatchHub hub;

    WaitingRead(KeyOperations keys, WatchHub hub) {
        this.keys = keys;
        this.hub = hub;
    }

    /** The answer is UNCHANGED if the time is over. */
    CompletionStage<KeyAnswer> get(Call call, ByteString key) {
        long after = call.parameters().number("after", 0);
        ReadPoint at = ReadPoint.of(call.parameters());
        return keys.get(key, at, call.caller())
                .thenCompose(
                        answer ->
                                isNews(answer, after)
                                        ? CompletableFuture.completedFuture(answer)
                                        : await(call, key, answer));
    }

    private static boolean isNews(KeyAnswer answer, long after) {
        KeyValue entry = answer.entry();
        return entry != null && entry.getModRevision() > after;
    }

    private CompletionStage<KeyAnswer> await(Call call, ByteString key, KeyAnswer seen) {
        // An existing key has not changed up to the revision of the answer. A missing one may have
        // been deleted after the revision that the client knows.
        long after = call.parameters().number("after", 0);
        long from = 1 + (seen.entry() == null ? after : Math.max(after, seen.revision()));
        // That answer has only headers. A stored key can share its array with the value.
        KeyValue entry = seen.entry();
        KeyValue head = entry == null ? null : entry.toBuilder().setKey(key).clearValue().build();
        var unchanged = new KeyAnswer(Outcome.UNCHANGED, seen.revision(), head, null);
        return ChangeWait.from(hub, call, Range.ofKey(key), from, seen.revision())
                .thenCompose(
                        changed ->
                                changed
                                        ? keys.get(key, ReadPoint.PRESENT, call.caller())
                                        : CompletableFuture.completedFuture(unchanged));
    }
}
