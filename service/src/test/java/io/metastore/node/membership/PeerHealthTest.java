package io.metastore.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.admin.VersionResponse;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.member.Identity;
import io.metastore.node.ReplicaFixture;
import io.metastore.peer.ProgressResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class PeerHealthTest {
    private final ReplicaFixture fixture = new ReplicaFixture(1);

    @Test
    void a_member_reports_its_state_as_long_as_it_responds() {
        List<Member> members =
                List.of(
                        Member.newBuilder().setID(1).build(),
                        Member.newBuilder().setID(2).build(),
                        Member.newBuilder().setID(3).build());
        VersionResponse own = VersionResponse.newBuilder().setLevel(1).build();
        byte[] progress =
                ProgressResponse.newBuilder()
                        .setAppliedIndex(Long.MAX_VALUE)
                        .setVersion("3.7.3")
                        .setOwnVersion(own)
                        .setDataBytes(70)
                        .setDataBytesInUse(40)
                        .build()
                        .toByteArray();
        fixture.consensus.memberCalls =
                (id, request) ->
                        id == 2
                                ? CompletableFuture.completedFuture(progress)
                                : CompletableFuture.failedFuture(new IllegalStateException("down"));
        PeerHealth health =
                new PeerHealth(
                        new ClusterView(
                                new Identity(9, 1, "one", List.of(), members), fixture.members),
                        new PeerRequestSender(fixture.consensus),
                        fixture.consensus,
                        fixture.timer::nanoTime);

        health.tick();

        // It has applied more than this member knows to be committed.
        assertThat(health.report(2)).contains(new MemberReport("3.7.3", own, 0, 70, 40, 0, 1));
        assertThat(health.report(3)).isEmpty();
    }
}
