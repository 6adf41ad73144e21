package io.metastore.rest.cluster;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.input.JsonInput;
import io.metastore.node.membership.ClusterService;
import io.metastore.node.remote.RemoteMembers;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.exchange.JsonReply;
import io.metastore.rest.exchange.Reply;
import java.util.concurrent.CompletionStage;

/** Makes another member the leader. Event loop. */
final class LeaderEndpoint {
    private static final int OK = 200;

    private final MemberNames names;
    private final RemoteMembers remote;

    LeaderEndpoint(ClusterService cluster, RemoteMembers remote) {
        this.names = new MemberNames(cluster);
        this.remote = remote;
    }

    CompletionStage<Reply> post(Call call) {
        return call.json()
                .thenApply(LeaderEndpoint::name)
                .thenCompose(name -> names.find(name, call.caller()))
                .thenCompose(member -> move(member, call));
    }

    private static String name(JsonInput input) {
        String name = input.text("member");
        input.end();
        if (name == null) {
            throw input.invalid("member", "must be a name or an id");
        }
        return name;
    }

    private CompletionStage<Reply> move(Member member, Call call) {
        return remote.moveLeader(member.getID(), call.caller())
                .thenApply(
                        moved ->
                                JsonReply.of(
                                        OK,
                                        call.exchange().revision(),
                                        json -> MemberJson.write(json, member)));
    }
}
