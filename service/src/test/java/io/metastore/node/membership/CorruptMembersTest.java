package io.metastore.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.command.ClusterBootstrap;
import io.metastore.command.Command;
import io.metastore.command.MemberRemoval;
import io.metastore.member.Identity;
import io.metastore.node.ReplicaFixture;
import io.metastore.node.replication.Leadership.Leader;
import io.metastore.peer.ProgressResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Member 1 of three leads. Member 3 has applied more than member 2. */
final class CorruptMembersTest {
    private static final List<Member> MEMBERS =
            LongStream.of(1, 2, 3).mapToObj(id -> Member.newBuilder().setID(id).build()).toList();

    private final ReplicaFixture fixture = new ReplicaFixture(1);
    private final ClusterView cluster =
            new ClusterView(
                    new Identity(9, 1, "one", List.of(), MEMBERS),
                    fixture.members,
                    Placement.DEFAULT);
    private final PeerHealth health =
            new PeerHealth(
                    cluster,
                    new PeerRequestSender(fixture.consensus),
                    fixture.consensus,
                    fixture.timer::nanoTime);
    private final List<String> steps = new ArrayList<>();
    private CompletableFuture<Void> step = new CompletableFuture<>();
    private final CorruptMembers corrupt =
            new CorruptMembers(
                    cluster,
                    health,
                    fixture.leadership,
                    id -> take("hand over to " + id),
                    id -> take("clear " + id));

    private CompletionStage<?> take(String text) {
        steps.add(text);
        step = new CompletableFuture<>();
        return step;
    }

    @BeforeEach
    void lead() {
        fixture.lead(1);
        fixture.carryOut(
                Command.newBuilder()
                        .setClusterBootstrap(
                                ClusterBootstrap.newBuilder()
                                        .setClusterId(9)
                                        .addAllMembers(MEMBERS))
                        .build());
        fixture.consensus.memberCalls =
                (id, request) ->
                        CompletableFuture.completedFuture(
                                ProgressResponse.newBuilder()
                                        .setAppliedIndex(id)
                                        .build()
                                        .toByteArray());
        health.tick();
    }

    @Test
    void a_named_leader_hands_over_to_a_sound_member_whenever_it_leads() {
        name(1, 3);

        corrupt.tick();
        corrupt.tick();
        assertThat(steps).containsExactly("hand over to 2");

        step.complete(null);
        fixture.leadership.set(new Leader(2, 2, false));
        corrupt.tick();
        assertThat(steps).hasSize(1);

        fixture.leadership.set(new Leader(1, 3, true));
        corrupt.tick();
        assertThat(steps).containsExactly("hand over to 2", "hand over to 2");
    }

    @Test
    void an_alarm_stays_unless_its_member_was_removed() {
        name(0, 2, 77);

        corrupt.tick();

        assertThat(steps).isEmpty();
    }

    @Test
    void a_later_leader_clears_the_alarm_of_a_removed_member_and_repeats_it_after_a_failure() {
        name(3);
        remove(3);
        fixture.leadership.set(new Leader(2, 2, false));
        corrupt.tick();
        assertThat(steps).isEmpty();

        fixture.leadership.set(new Leader(1, 3, true));
        corrupt.tick();
        step.completeExceptionally(new IllegalStateException("timed out"));
        corrupt.tick();

        assertThat(steps).containsExactly("clear 3", "clear 3");
    }

    @Test
    void a_removed_member_stays_corrupt_when_its_alarm_is_cleared() {
        name(1);
        remove(1);

        name();

        assertThat(cluster.isCorrupt()).isTrue();
    }

    private void name(long... ids) {
        AlarmMember.Builder alarm = AlarmMember.newBuilder().setAlarm(AlarmType.CORRUPT);
        cluster.alarmsChanged(
                LongStream.of(ids).mapToObj(id -> alarm.setMemberID(id).build()).toList());
    }

    private void remove(long id) {
        fixture.carryOut(
                Command.newBuilder()
                        .setMemberRemoval(MemberRemoval.newBuilder().setId(id))
                        .build());
        cluster.refresh();
    }
}
