package io.metastore.rest.cluster;

import io.metastore.api.etcdserverpb.CompactionRequest;
import io.metastore.api.etcdserverpb.DefragmentRequest;
import io.metastore.input.JsonInput;
import io.metastore.node.maintenance.CompactionService;
import io.metastore.node.maintenance.Defragmentation;
import io.metastore.node.remote.RemoteMembers;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.exchange.JsonReply;
import io.metastore.rest.exchange.Reply;
import java.util.concurrent.CompletionStage;

/** Removes old versions, and returns unused space to the system. Event loop. */
public final class SpaceEndpoints {
    private static final int OK = 200;

    private final CompactionService compactions;
    private final Defragmentation defragmentation;
    private final MemberNames names;
    private final RemoteMembers remote;

    public SpaceEndpoints(
            CompactionService compactions,
            Defragmentation defragmentation,
            MemberNames names,
            RemoteMembers remote) {
        this.compactions = compactions;
        this.defragmentation = defragmentation;
        this.names = names;
        this.remote = remote;
    }

    public CompletionStage<Reply> compact(Call call) {
        return call.json()
                .thenApply(SpaceEndpoints::compactionRequest)
                .thenCompose(
                        request ->
                                compactions
                                        .compact(request, call.caller())
                                        .thenApply(
                                                done ->
                                                        JsonReply.of(
                                                                OK,
                                                                done.getHeader().getRevision(),
                                                                json -> {
                                                                    json.writeStartObject();
                                                                    json.writeNumberField(
                                                                            "compactRevision",
                                                                            request.getRevision());
                                                                    json.writeEndObject();
                                                                })));
    }

    private static CompactionRequest compactionRequest(JsonInput input) {
        CompactionRequest request =
                CompactionRequest.newBuilder()
                        .setRevision(input.number("revision", 0))
                        .setPhysical(input.flag("physical"))
                        .build();
        input.end();
        return request;
    }

    /** One member at a time; without a name, this one. */
    public CompletionStage<Reply> defragment(Call call) {
        String member = call.parameters().text("member");
        CompletionStage<?> defragmented =
                member == null
                        ? defragmentation.defragment(
                                DefragmentRequest.getDefaultInstance(), call.caller())
                        : names.find(member, call.caller())
                                .thenCompose(
                                        found -> remote.defragment(found.getID(), call.caller()));
        return defragmented.thenApply(
                done ->
                        JsonReply.of(
                                OK,
                                call.exchange().revision(),
                                json -> {
                                    json.writeStartObject();
                                    json.writeEndObject();
                                }));
    }
}
