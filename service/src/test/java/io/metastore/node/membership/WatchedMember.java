package io.metastore.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.log.LogLine;
import io.metastore.member.Identity;
import io.metastore.node.FakeConsensus;
import io.metastore.node.ManualTimer;
import io.metastore.node.ReplicaFixture;
import io.metastore.node.TestEnvironment;
import io.metastore.node.health.MemberHealth;
import io.metastore.node.replication.Leadership;
import io.metastore.peer.ClusterRequest;
import io.metastore.peer.ClusterResponse;
import io.metastore.peer.PeerRequest;
import io.metastore.peer.ProgressResponse;
import io.metastore.raft.Activity;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;

/** Member 1 of three voters in virtual time, with a script for what the others respond. */
final class WatchedMember {
    final ManualTimer timer = new ManualTimer();
    final TestEnvironment environment = new TestEnvironment(timer);
    final FakeConsensus consensus = new FakeConsensus();

    /** The members that respond. */
    final Map<Long, ProgressResponse.Builder> others =
            new HashMap<>(
                    Map.of(2L, ProgressResponse.newBuilder(), 3L, ProgressResponse.newBuilder()));

    final List<Member> members =
            LongStream.rangeClosed(1, 3).mapToObj(WatchedMember::member).toList();
    final ClusterView cluster;
    final MembershipController membership;
    boolean leads = true;

    WatchedMember() {
        var fixture = new ReplicaFixture(1);
        fixture.leadership.set(new Leadership.Leader(1, 1, true));
        cluster =
                new ClusterView(
                        new Identity(9, 1, "m1", List.of(), members),
                        fixture.members,
                        Placement.DEFAULT);
        consensus.activity = () -> new Activity(leads, 0, 0, 0);
        consensus.memberCalls = this::respond;
        membership =
                new MembershipController(
                        cluster,
                        new ReconfigurationRules(true, 1, 1000, false, PeerPort.OPEN),
                        consensus,
                        fixture.leadership,
                        environment.environment());
        membership.start(
                new CompletableFuture<>(), List::of, id -> new CompletableFuture<>(), () -> {});
    }

    private static Member member(long id) {
        return Member.newBuilder()
                .setID(id)
                .setName("m" + id)
                .addPeerURLs("https://10.0.0." + id + ":2380")
                .addClientURLs("https://10.0.0." + id + ":2379")
                .build();
    }

    private CompletionStage<byte[]> respond(long id, byte[] request) {
        if (!others.containsKey(id)) {
            return CompletableFuture.failedStage(new IllegalStateException("down"));
        }
        var forList =
                PeerRequest.newBuilder().setCluster(ClusterRequest.getDefaultInstance()).build();
        Message response =
                Arrays.equals(request, forList.toByteArray())
                        ? ClusterResponse.newBuilder().addAllMembers(members).build()
                        : others.get(id).build();
        return CompletableFuture.completedStage(response.toByteArray());
    }

    void run(long millis) {
        for (long passed = 0; passed < millis; passed += MemberHealth.TICK_MILLIS) {
            timer.passMillis(MemberHealth.TICK_MILLIS);
        }
        assertThat(environment.failures).isEmpty();
    }

    List<String> log() {
        return environment.lines.stream().map(LogLine::message).toList();
    }
}
