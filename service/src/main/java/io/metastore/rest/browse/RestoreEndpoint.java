package io.metastore.rest.browse;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.ByteString;
import io.metastore.input.JsonInput;
import io.metastore.input.Range;
import io.metastore.node.browse.BrowseService;
import io.metastore.node.browse.RestoreRequest;
import io.metastore.node.browse.RestoreRequest.Mode;
import io.metastore.node.browse.Restored;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.exchange.ContinueToken;
import io.metastore.rest.exchange.JsonReply;
import io.metastore.rest.exchange.Parameters;
import io.metastore.rest.exchange.Reply;
import io.metastore.rest.json.BytesFormat;
import io.metastore.rest.json.JsonContent;
import io.metastore.rest.problem.ProblemCode;
import io.metastore.undo.objects.Advice;
import io.metastore.undo.objects.Conflict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.ToLongFunction;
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
                        name -> parameters.number(name, 0),
                        parameters::text,
                        Mode.DRY_RUN,
                        null));
    }

    public CompletionStage<Reply> post(Call call) {
        return call.json()
                .thenApply(
                        input -> {
                            RestoreRequest request =
                                    request(
                                            Range.required(input::bytes),
                                            name -> input.number(name, 0),
                                            input::text,
                                            mode(input),
                                            input.has("only") ? keys(input.objects("only")) : null);
                            input.end();
                            return request;
                        })
                .thenCompose(request -> restore(call, request));
    }

    private static Mode mode(JsonInput input) {
        Mode writing = input.flag("partial") ? Mode.PARTIAL : Mode.COMPLETE;
        Mode ordered = input.flag("wave") ? Mode.WAVE : writing;
        return input.flag("link") ? Mode.LINK : ordered;
    }

    private CompletionStage<Reply> restore(Call call, RestoreRequest request) {
        return browse.restore(request, call.caller())
                .thenApply(
                        restored -> {
                            if (request.mode() == Mode.COMPLETE) {
                                requireNoneLeftOut(restored);
                            }
                            return reply(call, restored);
                        });
    }

    /**
     * A client that has not asked for a partial result would take status 200 for a complete one.
     */
    private static void requireNoneLeftOut(Restored restored) {
        if (!restored.leftOut().isEmpty()) {
            Restored.LeftOut first = restored.leftOut().get(0);
            throw ProblemCode.FAILED_PRECONDITION.exception(
                    ("this request has changed nothing, because %s has the conflict %s: %s. A GET lists the conflicts of single keys."
                                    + " Name them in \"override\", or set \"partial\" to write only the other keys")
                            .formatted(
                                    first.change().key().toStringUtf8(),
                                    first.conflict().kind(),
                                    first.conflict().reason()));
        }
    }

    private static RestoreRequest request(
            Range range,
            ToLongFunction<String> numbers,
            Function<String, @Nullable String> texts,
            Mode mode,
            @Nullable List<ByteString> only) {
        long revision = numbers.applyAsLong("revision");
        if (revision == 0) {
            throw ProblemCode.INVALID_ARGUMENT.exception(
                    "\"revision\" must be the revision to go back to");
        }
        long deletedBy = numbers.applyAsLong("deletedBy");
        if (deletedBy != 0 && deletedBy <= revision) {
            throw ProblemCode.INVALID_ARGUMENT.exception(
                    "\"deletedBy\" must be after \"revision\"");
        }
        return new RestoreRequest(
                range.key(),
                range.end(),
                revision,
                numbers.applyAsLong("seen"),
                ContinueToken.parse(texts.apply("continue")),
                mode,
                deletedBy,
                overridden(texts.apply("override")),
                only);
    }

    private static List<ByteString> keys(List<JsonInput> items) {
        List<ByteString> keys = new ArrayList<>();
        for (JsonInput item : items) {
            keys.add(item.requiredBytes("key"));
            item.end();
        }
        return keys;
    }

    private static Set<Conflict.Kind> overridden(@Nullable String names) {
        try {
            return names == null ? Set.of() : Conflict.Kind.parse(names);
        } catch (IllegalArgumentException e) {
            throw ProblemCode.INVALID_ARGUMENT.exception("\"override\": " + e.getMessage());
        }
    }

    private static Reply reply(Call call, Restored restored) {
        JsonContent content =
                json -> {
                    json.writeNumberField("seen", restored.seen());
                    json.writeArrayFieldStart("items");
                    for (Restored.Key key : restored.keys()) {
                        json.writeStartObject();
                        writeFields(json, key);
                        json.writeEndObject();
                    }
                    json.writeEndArray();
                    json.writeArrayFieldStart("leftOut");
                    for (Restored.LeftOut left : restored.leftOut()) {
                        json.writeStartObject();
                        writeFields(json, left.change());
                        json.writeStringField("conflict", left.conflict().kind().toString());
                        json.writeStringField("reason", left.conflict().reason());
                        json.writeBooleanField("absent", left.absent());
                        json.writeEndObject();
                    }
                    json.writeEndArray();
                    writeAdvice(json, restored.advice());
                    if (restored.restricted()) {
                        json.writeBooleanField("restricted", true);
                    }
                    if (restored.conflict() != null) {
                        BytesFormat.TEXT.write(json, "conflict", restored.conflict());
                    }
                    if (restored.next() != null) {
                        json.writeStringField("continue", ContinueToken.text(restored.next()));
                    }
                };
        return JsonReply.object(call.exchange().revision(), 0, content);
    }

    private static void writeFields(JsonGenerator json, Restored.Key key) throws IOException {
        json.writeStringField("type", key.deleted() ? "delete" : "put");
        BytesFormat.TEXT.write(json, "key", key.key());
        json.writeNumberField("valueBytes", key.valueBytes());
        if (key.leaseEnded()) {
            json.writeBooleanField("leaseEnded", true);
        }
        Restored.Kubernetes object = key.kubernetes();
        if (object != null) {
            json.writeObjectFieldStart("kubernetes");
            json.writeBooleanField("lost", object.lost());
            json.writeBooleanField("nodePort", object.nodePort());
            json.writeBooleanField("beingDeleted", object.beingDeleted());
            json.writeStringField("uid", object.uid());
            json.writeBooleanField("derived", object.derived());
            json.writeStringField("turn", object.handling().turn().toString());
            writeTexts(json, "owners", object.owners());
            writeTexts(json, "earlierOwners", object.handling().earlierOwners());
            writeTexts(json, "laterOwners", object.handling().laterUids());
            json.writeEndObject();
        }
    }

    private static void writeTexts(JsonGenerator json, String name, List<String> texts)
            throws IOException {
        json.writeArrayFieldStart(name);
        for (String text : texts) {
            json.writeString(text);
        }
        json.writeEndArray();
    }

    private static void writeAdvice(JsonGenerator json, List<Advice> all) throws IOException {
        if (all.isEmpty()) {
            return;
        }
        json.writeArrayFieldStart("advice");
        for (Advice advice : all) {
            json.writeStartObject();
            for (var field : advice.fields().entrySet()) {
                json.writeStringField(field.getKey(), field.getValue());
            }
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
