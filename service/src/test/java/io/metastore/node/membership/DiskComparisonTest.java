package io.metastore.node.membership;

import static io.metastore.metrics.Scrape.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.TroubleCause;
import io.metastore.node.disk.DiskSpace;
import io.metastore.node.disk.DiskSpace.Level;
import io.metastore.node.health.MemberHealth;
import io.metastore.peer.DiskRoom;
import io.metastore.peer.LeaderFitness;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The reserve is 100 MiB. */
final class DiskComparisonTest {
    private final WatchedMember member = new WatchedMember();
    private final MemberHealth health = member.membership.ownHealth();
    private long freeMebibytes = 1000;
    private final DiskSpace disk =
            new DiskSpace(() -> freeMebibytes << 20, 0, OptionalLong.of(100 << 20));

    DiskComparisonTest() {
        member.membership.watchDisks(disk);
        member.run(1000);
    }

    private void leave(long mebibytes) {
        freeMebibytes = mebibytes;
        disk.refresh();
    }

    /** Null for a member that is down. */
    private void reports(long id, @Nullable DiskRoom room) {
        if (room == null) {
            member.others.remove(id);
        } else {
            member.others.put(id, member.membership.candidacy(room).toBuilder());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "80, SUFFICIENT, SUFFICIENT, true, false, ENOUGH",
        "0, SUFFICIENT, SUFFICIENT, true, false, ENOUGH",
        "80, SHORT, SUFFICIENT, true, true, ENOUGH",
        "80, , SUFFICIENT, true, true, ENOUGH",
        "40, , SUFFICIENT, true, true, LOW",
        "40, BELOW_HALF, SUFFICIENT, true, true, LOW",
        "80, SHORT, SHORT, false, true, LOW",
        "0, BELOW_QUARTER, BELOW_QUARTER, false, true, EXHAUSTED",
        "500, BELOW_QUARTER, SUFFICIENT, false, true, ENOUGH",
        "500, BELOW_HALF, BELOW_QUARTER, false, true, LOW"
    })
    void a_leader_goes_by_all_disks(
            long free,
            @Nullable DiskRoom second,
            DiskRoom third,
            boolean handsOver,
            boolean ready,
            Level level) {
        reports(2, second);
        reports(3, third);
        leave(free);

        member.run(2000);

        assertThat(member.consensus.successors.isEmpty()).isNotEqualTo(handsOver);
        assertThat(disk.awaitsSuccessor()).isEqualTo(handsOver);
        assertThat(health.troubles().isEmpty()).isEqualTo(ready);
        assertThat(disk.clusterLevel()).isEqualTo(level);
        assertThat(member.consensus.aside).isFalse();
    }

    @Test
    void a_follower_without_room_says_so_and_passes_writes_on() {
        member.leads = false;
        leave(0);
        member.run(2000);

        assertThat(health.hasTrouble(TroubleCause.SPACE)).isTrue();
        assertThat(member.log())
                .contains(
                        "this member is not ready: its disk is almost full: 0 MiB are free, and it needs 112 MiB");
        assertThat(disk.clusterLevel()).isEqualTo(Level.ENOUGH);

        reports(2, DiskRoom.SHORT);
        member.run(700);
        assertThat(health.troubles()).as("the majority needs it").isEmpty();
        assertThat(health.slowness())
                .singleElement()
                .asString()
                .startsWith("its disk is almost full");
    }

    @Test
    void disks_that_fill_up_together_move_nothing() {
        leave(80);
        member.run(500);
        reports(2, DiskRoom.SHORT);
        reports(3, DiskRoom.SHORT);

        member.run(60_000);

        assertThat(member.consensus.successors).isEmpty();
        assertThat(member.log()).noneMatch(line -> line.contains("not ready"));
    }

    @Test
    void a_member_whose_room_comes_and_goes_does_not_get_the_lead() {
        leave(80);
        reports(3, DiskRoom.SHORT);
        for (int round = 0; round < 5; round++) {
            reports(2, DiskRoom.SHORT);
            member.run(1000);
            reports(2, DiskRoom.SUFFICIENT);
            member.run(8000);
        }
        assertThat(member.consensus.successors).isEmpty();

        member.run(3000);

        assertThat(member.consensus.successors).containsOnly(2L);
    }

    @Test
    void room_counts_more_than_priority_and_speed() {
        member.others
                .get(2L)
                .setLeaderPriority(9)
                .setLeaderFitness(LeaderFitness.DISK_FULL)
                .setDiskRoom(DiskRoom.SHORT);
        member.others.get(3L).setLeaderPriority(0).setLeaderFitness(LeaderFitness.HELD_UP);
        leave(80);

        member.run(2000);

        assertThat(member.consensus.successors).containsOnly(3L);
        assertThat(metric(member.membership::measure, "metastore_leader_trouble_handovers_total"))
                .isEqualTo(1);
    }

    @Test
    void a_handover_that_fails_does_not_hold_up_the_remedy() {
        leave(80);
        member.run(6000);
        member.consensus.successors.clear();

        member.run(20_000);
        assertThat(member.consensus.successors).isEmpty();
        assertThat(disk.awaitsSuccessor()).isFalse();
        assertThat(disk.clusterLevel()).isEqualTo(Level.LOW);

        member.run(10_000);
        assertThat(member.consensus.successors).isNotEmpty();
    }
}
