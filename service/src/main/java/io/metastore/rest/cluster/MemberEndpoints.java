package io.metastore.rest.cluster;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.MemberAddRequest;
import io.metastore.api.etcdserverpb.MemberPromoteRequest;
import io.metastore.api.etcdserverpb.MemberRemoveRequest;
import io.metastore.api.etcdserverpb.MemberUpdateRequest;
import io.metastore.input.JsonInput;
import io.metastore.node.membership.ClusterService;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.exchange.JsonReply;
import io.metastore.rest.exchange.Reply;
import io.metastore.rest.json.JsonContent;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The paths below {@code /api/v1/members}. A member is named by its name or by its id. Event loop.
 */
public final class MemberEndpoints {
    private static final int OK = 200;
    private static final int CREATED = 201;

    private final ClusterService cluster;
    private final MemberStates states;
    private final MemberNames names;

    public MemberEndpoints(ClusterService cluster, MemberStates states) {
        this.cluster = cluster;
        this.states = states;
        this.names = new MemberNames(cluster);
    }

    public CompletionStage<Reply> list(Call call) {
        return names.members(call.caller()).thenApply(members -> list(call, OK, members));
    }

    private Reply list(Call call, int status, List<Member> members) {
        return document(
                call,
                status,
                json -> {
                    json.writeStartObject();
                    MemberJson.write(json, "items", members, states);
                    json.writeEndObject();
                });
    }

    private static Reply document(Call call, int status, JsonContent content) {
        return JsonReply.of(status, call.exchange().revision(), content);
    }

    public CompletionStage<Reply> add(Call call) {
        return call.json()
                .thenApply(
                        input -> {
                            MemberAddRequest request =
                                    MemberAddRequest.newBuilder()
                                            .addAllPeerURLs(urls(input))
                                            .setIsLearner(input.flag("learner"))
                                            .build();
                            input.end();
                            return request;
                        })
                .thenCompose(request -> add(call, request));
    }

    /** Adds a member and answers with it. Its id is derived from its URLs. */
    public CompletionStage<Reply> add(Call call, MemberAddRequest request) {
        return cluster.memberAdd(request, call.caller())
                .thenApply(
                        added ->
                                document(
                                        call,
                                        CREATED,
                                        json -> MemberJson.write(json, added.getMember())));
    }

    private static List<String> urls(JsonInput input) {
        List<String> urls = input.texts("peerUrls");
        if (urls.isEmpty()) {
            throw input.invalid("peerUrls", "must have at least one URL");
        }
        return urls;
    }

    public CompletionStage<Reply> update(Call call) {
        return call.json()
                .thenApply(
                        input -> {
                            List<String> urls = urls(input);
                            input.end();
                            return urls;
                        })
                .thenCompose(
                        urls ->
                                change(
                                        call,
                                        id ->
                                                cluster.memberUpdate(
                                                                MemberUpdateRequest.newBuilder()
                                                                        .setID(id)
                                                                        .addAllPeerURLs(urls)
                                                                        .build(),
                                                                call.caller())
                                                        .thenApply(done -> done.getMembersList())));
    }

    public CompletionStage<Reply> remove(Call call) {
        return change(
                call,
                id ->
                        cluster.memberRemove(
                                        MemberRemoveRequest.newBuilder().setID(id).build(),
                                        call.caller())
                                .thenApply(done -> done.getMembersList()));
    }

    public CompletionStage<Reply> promote(Call call) {
        return change(
                call,
                id ->
                        cluster.memberPromote(
                                        MemberPromoteRequest.newBuilder().setID(id).build(),
                                        call.caller())
                                .thenApply(done -> done.getMembersList()));
    }

    private CompletionStage<Reply> change(
            Call call, Function<Long, CompletionStage<List<Member>>> operation) {
        return names.find(call.variableBytes().toStringUtf8(), call.caller())
                .thenCompose(member -> operation.apply(member.getID()))
                .thenApply(members -> list(call, OK, members));
    }
}
