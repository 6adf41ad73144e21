package io.metastore.rest.browse;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.ByteString;
import io.metastore.api.admin.AddIndexRequest;
import io.metastore.api.admin.Index;
import io.metastore.api.admin.IndexStatus;
import io.metastore.api.admin.ListIndexesRequest;
import io.metastore.api.admin.RemoveIndexRequest;
import io.metastore.input.JsonInput;
import io.metastore.node.index.IndexService;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.exchange.JsonReply;
import io.metastore.rest.exchange.Reply;
import io.metastore.rest.json.BytesFormat;
import io.metastore.rest.json.JsonContent;
import io.metastore.rest.routing.Route;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;

/** The paths below {@code /api/v1/indexes}. Event loop. */
public final class IndexEndpoints {

    private static final int OK = 200;
    private static final int CREATED = 201;

    private final IndexService indexes;

    public IndexEndpoints(IndexService indexes) {
        this.indexes = indexes;
    }

    public List<Route> routes() {
        return List.of(
                Route.get("/api/v1/indexes", this::list),
                Route.post("/api/v1/indexes", this::add),
                Route.delete("/api/v1/indexes/{name}", this::remove));
    }

    private CompletionStage<Reply> list(Call call) {
        return indexes.list(ListIndexesRequest.getDefaultInstance(), call.caller())
                .thenApply(listed -> reply(OK, json -> items(json, listed.getIndexesList())));
    }

    private static void items(JsonGenerator json, List<IndexStatus> statuses) throws IOException {
        json.writeArrayFieldStart("items");
        for (IndexStatus status : statuses) {
            json.writeStartObject();
            fields(json, status.getIndex());
            json.writeStringField("state", status.getState().name());
            json.writeNumberField("keys", status.getKeys());
            json.writeNumberField("keysWithField", status.getKeysWithField());
            json.writeNumberField("memoryBytes", status.getMemoryBytes());
            json.writeNumberField("revision", status.getRevision());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private CompletionStage<Reply> add(Call call) {
        return call.json()
                .thenCompose(input -> indexes.add(request(input), call.caller()))
                .thenApply(added -> reply(CREATED, json -> fields(json, added.getIndex())));
    }

    private static AddIndexRequest request(JsonInput input) {
        Index.Builder index =
                Index.newBuilder()
                        .setName(input.requiredText("name"))
                        .setPrefix(
                                Objects.requireNonNullElse(input.bytes("prefix"), ByteString.EMPTY))
                        .setField(input.requiredText("field"));
        input.end();
        return AddIndexRequest.newBuilder().setIndex(index).build();
    }

    private CompletionStage<Reply> remove(Call call) {
        var request = RemoveIndexRequest.newBuilder().setName(call.variable()).build();
        return indexes.remove(request, call.caller())
                .thenApply(removed -> reply(OK, json -> fields(json, removed.getIndex())));
    }

    private static void fields(JsonGenerator json, Index index) throws IOException {
        json.writeStringField("name", index.getName());
        BytesFormat.TEXT.write(json, "prefix", index.getPrefix());
        json.writeStringField("field", index.getField());
    }

    private static Reply reply(int status, JsonContent fields) {
        return exchange ->
                JsonReply.of(status, exchange.revision(), JsonContent.object(fields))
                        .send(exchange);
    }
}
