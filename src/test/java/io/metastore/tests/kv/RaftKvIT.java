package io.metastore.tests.kv;

import static io.metastore.tests.client.Requests.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.MoveLeaderRequest;
import io.metastore.api.raftkv.GetRequest;
import io.metastore.api.raftkv.PutRequest;
import io.metastore.api.raftkv.PutResponse;
import io.metastore.api.raftkv.RaftKVServiceGrpc;
import io.metastore.api.raftkv.RequestId;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A write that is sent again to another member, after the leader has changed. */
@OnCluster(members = 3, storages = Storage.MIXED, products = Product.METASTORE)
@Tag("tenant-long")
final class RaftKvIT {
    private static final Duration MAX = Duration.ofSeconds(60);
    private static final ByteString KEY = bytes("raft-kv");

    private final Cluster cluster;

    RaftKvIT(Cluster cluster) {
        this.cluster = cluster;
    }

    private static PutRequest put(String value, String requestId) {
        return PutRequest.newBuilder()
                .setKey(KEY)
                .setValue(bytes(value))
                .setId(RequestId.newBuilder().setClientId("client").setRequestId(requestId))
                .build();
    }

    private static RaftKVServiceGrpc.RaftKVServiceBlockingStub service(Client client) {
        return RaftKVServiceGrpc.newBlockingStub(client.channel())
                .withDeadlineAfter(MAX.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    void a_repeated_write_is_carried_out_once_across_a_change_of_leader() {
        PutResponse first = sent(cluster.member(0).client(), put("1", "a"));
        sent(cluster.member(0).client(), put("2", "b"));

        Client leader = changeLeader();
        PutResponse again = sent(leader, put("1", "a"));

        assertThat(again.getRepeated()).isTrue();
        assertThat(again.getRevision()).isEqualTo(first.getRevision());
        GetRequest get = GetRequest.newBuilder().setKey(KEY).build();
        assertThat(Await.answer(() -> service(leader).get(get)).getKv().getValue())
                .isEqualTo(bytes("2"));
    }

    /** Sends a write until it is answered, as its id allows. */
    private static PutResponse sent(Client client, PutRequest put) {
        return Await.present(
                "an answer to the put",
                MAX,
                () -> {
                    try {
                        return Optional.of(service(client).put(put));
                    } catch (StatusRuntimeException e) {
                        return Optional.empty();
                    }
                });
    }

    /** Returns a client of the new leader. */
    private Client changeLeader() {
        long before = cluster.member(0).client().leaderId();
        Client next =
                cluster.members().stream()
                        .map(Member::client)
                        .filter(client -> client.memberId() != before)
                        .findFirst()
                        .orElseThrow();
        Await.until(
                "another leader",
                MAX,
                () -> {
                    if (next.leaderId() != next.memberId()) {
                        askToLead(next.memberId());
                    }
                    return next.leaderId() == next.memberId();
                });
        // The next scenario needs members that agree.
        assertThat(cluster.leader().client()).isSameAs(next);
        return next;
    }

    private void askToLead(long id) {
        for (Member member : cluster.members()) {
            try {
                if (member.client().leaderId() == member.client().memberId()) {
                    var request = MoveLeaderRequest.newBuilder().setTargetID(id).build();
                    assertThat(member.administrator().maintenance().moveLeader(request))
                            .isNotNull();
                }
            } catch (StatusRuntimeException e) {
                // The next attempt looks at the cluster again.
                return;
            }
        }
    }
}
