package io.metastore.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.EtcdError;
import io.metastore.api.TroubleCause;
import io.metastore.api.etcdserverpb.MoveLeaderRequest;
import io.metastore.node.access.Caller;
import io.metastore.node.health.MemberHealth;
import io.metastore.peer.DiskRoom;
import io.metastore.peer.LeaderFitness;
import io.metastore.raft.Activity;
import io.metastore.raft.LogSync;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Member 1 of three. The simulation of the real consensus has all other mixes of faults. */
final class WorkingMajoritiesTest {
    private final WatchedMember member = new WatchedMember();
    private final MemberHealth health = member.membership.ownHealth();
    private long disk;
    private long apply;
    private boolean mayRunAhead = true;

    WorkingMajoritiesTest() {
        member.consensus.activity =
                () ->
                        new Activity(
                                member.leads,
                                1,
                                disk,
                                apply,
                                new LogSync(disk == 0 ? 1 : 0, disk, mayRunAhead));
        member.others
                .values()
                .forEach(other -> other.setAppliedIndex(1).addReplaceableMemberIds(1));
        member.cluster.becameCurrent();
        member.run(1000);
    }

    private List<Long> replaceable() {
        return member.membership.candidacy(DiskRoom.SUFFICIENT).getReplaceableMemberIdsList();
    }

    @Test
    void a_member_offers_to_replace_those_without_which_it_has_a_majority() {
        assertThat(replaceable()).containsExactly(2L, 3L);

        member.others.get(3L).setDiskStalls(true);
        member.run(PeerHealth.TICK_MILLIS);
        assertThat(replaceable()).containsExactly(3L);

        member.others.get(2L).addUnreachedMemberIds(1);
        member.run(PeerHealth.TICK_MILLIS);
        assertThat(replaceable()).isEmpty();
    }

    @Test
    void a_new_member_counts_only_when_it_has_its_vote() {
        member.consensus.voters = Optional.of(Set.of(1L, 2L));

        assertThat(replaceable()).isEmpty();
    }

    @Test
    void a_member_offers_nothing_for_a_while_after_a_huge_entry() {
        apply = 7;
        member.run(1000);
        apply = 0;
        member.run(1000);
        assertThat(replaceable()).isEmpty();

        member.run(2000);
        assertThat(replaceable()).isNotEmpty();
    }

    @Test
    void a_stalled_leader_that_misses_a_follower_goes_only_if_the_other_one_reaches_it() {
        member.others.remove(3L);
        member.others.get(2L).clearReplaceableMemberIds();
        disk = 7;
        member.run(10_000);
        assertThat(member.consensus.successors).isEmpty();
        assertThat(member.consensus.aside).isFalse();

        member.others.get(2L).addReplaceableMemberIds(1);
        member.run(PeerHealth.TICK_MILLIS + MemberHealth.TICK_MILLIS);
        assertThat(member.consensus.successors).containsOnly(2L);
    }

    @ParameterizedTest
    @EnumSource(names = {"HELD_UP", "DISK_FULL"})
    void a_stalled_leader_serves_on_until_it_is_full_and_then_counts_each_voter_that_syncs(
            LeaderFitness fitness) {
        member.others.get(2L).setLeaderFitness(fitness);
        disk = 7;
        member.run(10_000);
        assertThat(health.runsAhead()).isTrue();
        assertThat(member.consensus.successors).isEmpty();

        mayRunAhead = false;
        member.run(2 * MemberHealth.TICK_MILLIS);
        assertThat(member.consensus.successors).containsOnly(3L);
    }

    @Test
    void the_healthy_partner_of_a_paused_member_succeeds_before_it_has_made_its_offer() {
        member.others.get(2L).setLeaderFitness(LeaderFitness.HELD_UP);
        member.others.get(3L).clearReplaceableMemberIds();
        disk = 7;
        mayRunAhead = false;
        member.run(1000);

        assertThat(member.consensus.successors).containsOnly(3L);
    }

    @Test
    void a_leader_with_a_good_disk_stays_although_it_misses_a_follower() {
        member.others.remove(3L);
        member.run(10_000);

        assertThat(health.troubles()).isEmpty();
        assertThat(member.consensus.successors).isEmpty();
    }

    @Test
    void a_new_leader_waits_for_new_reports_before_it_thinks_itself_cut_off() {
        member.leads = false;
        member.others.values().forEach(other -> other.addUnreachedMemberIds(1));
        member.run(1000);
        member.leads = true;
        member.run(MemberHealth.TICK_MILLIS);
        member.others.values().forEach(other -> other.clearUnreachedMemberIds());
        member.run(5000);

        assertThat(member.consensus.successors).isEmpty();
    }

    @Test
    void a_member_whose_writes_do_not_get_into_the_log_is_not_ready() {
        member.leads = false;
        health.watchWrites(() -> 7, () -> false);
        member.run(3000);
        assertThat(health.troubles()).isEmpty();

        member.run(MemberHealth.TICK_MILLIS);
        assertThat(health.hasTrouble(TroubleCause.COMMIT)).isTrue();
    }

    @Test
    void a_member_that_advances_through_a_large_entry_keeps_its_clients() {
        health.watchWrites(() -> 7, () -> true);
        health.onRefusal(reason -> assertThat(reason).isEmpty());
        apply = 7;
        member.run(20_000);

        assertThat(health.isStuck()).isFalse();
        assertThat(health.troubles())
                .singleElement()
                .asString()
                .startsWith("it applies entries slowly");
    }

    @Test
    void the_lead_is_not_moved_away_from_a_disk_that_has_just_begun_to_stall() {
        disk = 7;
        var request = MoveLeaderRequest.newBuilder().setTargetID(2).build();
        var moved = member.membership.transfer().move(request, Caller.ofMember(Runnable::run));
        member.run(1000);

        assertThat(moved.toCompletableFuture().handle((done, failure) -> failure).getNow(null))
                .hasMessageContaining(EtcdError.UNHEALTHY.message());
        assertThat(member.consensus.successors).isEmpty();
    }
}
