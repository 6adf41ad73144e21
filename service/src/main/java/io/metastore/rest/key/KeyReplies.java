package io.metastore.rest.key;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.input.Ids;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.exchange.Exchange;
import io.metastore.rest.exchange.Failed;
import io.metastore.rest.exchange.JsonReply;
import io.metastore.rest.exchange.Reply;
import io.metastore.rest.json.EntryJson;
import io.metastore.rest.json.JsonContent;
import io.metastore.rest.json.KubernetesJson;
import io.metastore.rest.key.KeyAnswer.Outcome;
import io.metastore.rest.problem.Problem;
import io.metastore.rest.problem.ProblemCode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Writes answers about one key: as they are, or in JSON. */
final class KeyReplies {
    private static final int OK = 200;
    private static final int CREATED = 201;
    private static final int NOT_MODIFIED = 304;

    private final boolean json;
    private final EntryJson entries;
    private final boolean kubernetes;

    private KeyReplies(boolean json, EntryJson entries, boolean kubernetes) {
        this.json = json;
        this.entries = entries;
        this.kubernetes = kubernetes;
    }

    /**
     * @param json whether the path answers in JSON. A client that accepts only the other form gets
     *     that one
     */
    static KeyReplies of(Call call, boolean json) {
        String accepted = call.header("Accept");
        String other = json ? "application/octet-stream" : "application/json";
        boolean asJson = other.equals(accepted) != json;
        var entryJson = new EntryJson(call.parameters().encoding(), true);
        return new KeyReplies(asJson, entryJson, call.parameters().flag("kubernetes"));
    }

    Reply get(Call call, KeyAnswer answer) {
        KeyValue entry = answer.entry();
        if (answer.outcome() == Outcome.UNCHANGED) {
            return exchange ->
                    (entry == null
                                    ? exchange.begin(NOT_MODIFIED, answer.revision())
                                    : head(exchange, NOT_MODIFIED, answer.revision(), entry))
                            .end();
        }
        if (entry == null) {
            return new Failed(Problem.of(ProblemCode.KEY_NOT_FOUND, "there is no such key"));
        }
        if (EntityTags.contains(call.header("If-None-Match"), entry.getModRevision(), json)) {
            return exchange -> head(exchange, NOT_MODIFIED, answer.revision(), entry).end();
        }
        return json
                ? document(OK, answer, json -> entry(json, entry))
                : exchange -> {
                    head(exchange, OK, answer.revision(), entry)
                            .putHeader(HttpHeaders.CONTENT_TYPE, "application/octet-stream");
                    exchange.end(Buffer.buffer(entry.getValue().toByteArray()));
                };
    }

    private void entry(JsonGenerator json, KeyValue entry) throws IOException {
        json.writeStartObject();
        entries.fields(json, entry);
        if (kubernetes) {
            KubernetesJson.write(json, entry.getValue());
        }
        json.writeEndObject();
    }

    Reply put(KeyAnswer answer) {
        if (answer.outcome() == Outcome.REFUSED) {
            return refused(answer);
        }
        KeyValue entry = Objects.requireNonNull(answer.entry());
        int status = answer.outcome() == Outcome.CREATED ? CREATED : OK;
        return json
                ? document(
                        status,
                        answer,
                        JsonContent.object(
                                json -> {
                                    new EntryJson(entries.format(), false).fields(json, entry);
                                    previous(answer).write(json);
                                }))
                : exchange -> {
                    head(exchange, status, answer.revision(), entry);
                    exchange.end(Buffer.buffer());
                };
    }

    Reply delete(KeyAnswer answer) {
        return answer.outcome() == Outcome.REFUSED
                ? refused(answer)
                : document(
                        OK,
                        answer,
                        JsonContent.object(
                                json -> {
                                    json.writeNumberField(
                                            "deleted", answer.outcome() == Outcome.DELETED ? 1 : 0);
                                    previous(answer).write(json);
                                }));
    }

    private JsonContent previous(KeyAnswer answer) {
        KeyValue previous = answer.previous();
        return json -> {
            if (previous != null) {
                json.writeFieldName("prev");
                entries.write(json, previous);
            }
        };
    }

    /** Shows the key as it is, so that the client need not read it again. */
    private Reply refused(KeyAnswer answer) {
        KeyValue current = answer.entry();
        // A client of raw values gets the metadata: the value may be large.
        EntryJson shown = json ? entries : EntryJson.METADATA;
        Problem problem =
                Problem.of(
                                ProblemCode.REVISION_MISMATCH,
                                current == null
                                        ? "the key does not exist"
                                        : "the key is at revision " + current.getModRevision())
                        .with(
                                json -> {
                                    json.writeStringField("outcome", "not-applied");
                                    if (current == null) {
                                        json.writeNullField("current");
                                    } else {
                                        json.writeFieldName("current");
                                        shown.write(json, current);
                                    }
                                });
        return new Failed(
                current == null
                        ? problem
                        : problem.withHeader(
                                "ETag", EntityTags.of(current.getModRevision(), json)));
    }

    private JsonReply document(int status, KeyAnswer answer, JsonContent content) {
        long bytes = size(answer.entry()) + size(answer.previous());
        return new JsonReply(
                status,
                answer.revision(),
                // The first translation loads the descriptions of all kinds, which takes long.
                kubernetes ? Math.max(bytes, Exchange.BYTES_AT_ONCE_MAX + 1) : bytes,
                content,
                answer.entry() == null ? Map.of() : headers(answer.entry()));
    }

    private static long size(@Nullable KeyValue entry) {
        ByteString value = entry == null ? ByteString.EMPTY : entry.getValue();
        return value.size();
    }

    private HttpServerResponse head(Exchange exchange, int status, long revision, KeyValue entry) {
        var response = exchange.begin(status, revision);
        headers(entry).forEach(response::putHeader);
        return response.putHeader(HttpHeaders.CACHE_CONTROL, "no-cache");
    }

    private Map<String, String> headers(KeyValue entry) {
        Map<String, String> headers = new TreeMap<>();
        headers.put("ETag", EntityTags.of(entry.getModRevision(), json));
        headers.put("Vary", "Accept");
        if (entry.getVersion() != 0) {
            headers.put("Metastore-Create-Revision", Long.toString(entry.getCreateRevision()));
            headers.put("Metastore-Version", Long.toString(entry.getVersion()));
        }
        if (entry.getLease() != 0) {
            headers.put("Metastore-Lease", Ids.text(entry.getLease()));
        }
        return headers;
    }
}
