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
                        .setLeaderPriority(1)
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
                                new Identity(9, 1, "one", List.of(), members),
                                fixture.members,
                                Placement.DEFAULT),
                        new PeerRequestSender(fixture.consensus),
                        fixture.consensus,
                        fixture.timer::nanoTime);

        health.tick();

        // It has applied more than this member knows to be committed.
        assertThat(health.report(2))
                .contains(new MemberReport("3.7.3", own, 0, 70, 40, 0, 1, List.of(), false, false));
        assertThat(health.report(3)).isEmpty();
    }

    @Test
    void a_member_is_healthy_five_seconds_after_it_came_up_between_two_requests() {
        PeerHealth health = healthOfTwo();
        ask(health, false);
        fixture.timer.passMillis(PeerHealth.TICK_MILLIS);
        ask(health, true);

        fixture.timer.passMillis(PeerHealth.HEALTHY_MILLIS - PeerHealth.TICK_MILLIS - 1);
        assertThat(health.isHealthy(2)).isFalse();
        fixture.timer.passMillis(1);
        assertThat(health.isHealthy(2)).isTrue();
    }

    @Test
    void the_time_before_the_first_request_counts() {
        PeerHealth health = healthOfTwo();
        fixture.timer.passMillis(PeerHealth.TICK_MILLIS);
        ask(health, true);

        fixture.timer.passMillis(PeerHealth.HEALTHY_MILLIS - PeerHealth.TICK_MILLIS);

        assertThat(health.isHealthy(2)).isTrue();
    }

    @Test
    void one_late_response_is_no_gap_but_two_are() {
        PeerHealth health = healthOfTwo();
        ask(health, true);
        fixture.timer.passMillis(PeerHealth.HEALTHY_MILLIS);

        ask(health, false);
        assertThat(health.isHealthy(2)).isFalse();
        ask(health, true);
        assertThat(health.isHealthy(2)).isTrue();

        ask(health, false);
        ask(health, false);
        ask(health, true);
        assertThat(health.isHealthy(2)).isFalse();
    }

    private PeerHealth healthOfTwo() {
        List<Member> members =
                List.of(Member.newBuilder().setID(1).build(), Member.newBuilder().setID(2).build());
        return new PeerHealth(
                new ClusterView(
                        new Identity(9, 1, "one", List.of(), members),
                        fixture.members,
                        Placement.DEFAULT),
                new PeerRequestSender(fixture.consensus),
                fixture.consensus,
                fixture.timer::nanoTime);
    }

    private void ask(PeerHealth health, boolean responds) {
        fixture.consensus.memberCalls =
                (id, request) ->
                        responds
                                ? CompletableFuture.completedFuture(new byte[0])
                                : CompletableFuture.failedFuture(new IllegalStateException("down"));
        health.tick();
    }
}
