package io.metastore.rest.browse;

import io.metastore.input.Range;
import io.metastore.node.browse.BrowseService;
import io.metastore.node.browse.RestoreRequest;
import io.metastore.node.browse.Restored;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.exchange.ContinueToken;
import io.metastore.rest.exchange.JsonReply;
import io.metastore.rest.exchange.Parameters;
import io.metastore.rest.exchange.Reply;
import io.metastore.rest.json.BytesFormat;
import io.metastore.rest.json.JsonContent;
import io.metastore.rest.problem.ProblemCode;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Puts a key or a range back to an earlier revision, step by step. Event loop. */
public final class RestoreEndpoint {

    private final BrowseService browse;

    public RestoreEndpoint(BrowseService browse) {
        this.browse = browse;
    }

    /** Shows what would change. */
    public CompletionStage<Reply> get(Call call) {
        Parameters parameters = call.parameters();
        return restore(
                call,
                request(
                        Range.required(parameters::bytes),
                        parameters.number("revision", 0),
                        parameters.number("seen", 0),
                        parameters.text("continue"),
                        true));
    }

    public CompletionStage<Reply> post(Call call) {
        return call.json()
                .thenApply(
                        input -> {
                            RestoreRequest request =
                                    request(
                                            Range.required(input::bytes),
                                            input.number("revision", 0),
                                            input.number("seen", 0),
                                            input.text("continue"),
                                            false);
                            input.end();
                            return request;
                        })
                .thenCompose(request -> restore(call, request));
    }

    private CompletionStage<Reply> restore(Call call, RestoreRequest request) {
        return browse.restore(request, call.caller()).thenApply(restored -> reply(call, restored));
    }

    private static RestoreRequest request(
            Range range, long revision, long seen, @Nullable String place, boolean onlyShow) {
        if (revision == 0) {
            throw ProblemCode.INVALID_ARGUMENT.exception(
                    "\"revision\" must be the revision to go back to");
        }
        return new RestoreRequest(
                range.key(), range.end(), revision, seen, ContinueToken.parse(place), onlyShow);
    }

    private static Reply reply(Call call, Restored restored) {
        JsonContent content =
                json -> {
                    json.writeNumberField("seen", restored.seen());
                    json.writeArrayFieldStart("items");
                    for (Restored.Key key : restored.keys()) {
                        json.writeStartObject();
                        json.writeStringField("type", key.deleted() ? "delete" : "put");
                        BytesFormat.TEXT.write(json, "key", key.key());
                        json.writeNumberField("valueBytes", key.valueBytes());
                        if (key.leaseEnded()) {
                            json.writeBooleanField("leaseEnded", true);
                        }
                        json.writeEndObject();
                    }
                    json.writeEndArray();
                    if (restored.conflict() != null) {
                        BytesFormat.TEXT.write(json, "conflict", restored.conflict());
                    }
                    if (restored.next() != null) {
                        json.writeStringField("continue", ContinueToken.text(restored.next()));
                    }
                };
        return JsonReply.object(call.exchange().revision(), 0, content);
    }
}
