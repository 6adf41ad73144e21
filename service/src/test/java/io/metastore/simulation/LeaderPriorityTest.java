package io.metastore.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.simulation.process.Scheduler;
import io.metastore.simulation.raft.Bugs;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three whole members in virtual time, with the priorities 0, 1 and 2. */
@Tag("slow")
final class LeaderPriorityTest {
    private final Scheduler scheduler = new Scheduler(1);
    private final Cluster cluster = new Cluster(scheduler, 3, new SplittableRandom(1), Bugs.none());
    private final SimulatedMember preferred = cluster.members().get(2);

    /** Who has led, in order. */
    private final List<SimulatedMember> leaders = new ArrayList<>();

    @BeforeEach
    void start() {
        for (SimulatedMember member : cluster.members()) {
            member.setLeaderPriority((int) member.id() - 1);
            member.start();
        }
        pass(40);
        assertThat(preferred.leads()).isTrue();
        leaders.clear();
    }

    @Test
    void the_leader_returns_once_after_a_restart() {
        preferred.crash();
        pass(5);
        preferred.start();

        pass(29);
        assertThat(leaders).doesNotContain(preferred);
        pass(6);
        assertThat(preferred.leads()).isTrue();
        pass(60);
        assertThat(leaders).containsOnlyOnce(preferred).endsWith(preferred);
    }

    @Test
    void a_member_that_fails_again_and_again_causes_no_series_of_transfers() {
        for (int round = 0; round < 6; round++) {
            preferred.crash();
            pass(5);
            preferred.start();
            pass(40);
        }

        assertThat(leaders).containsOnlyOnce(preferred).endsWith(cluster.members().get(1));
        pass(90);
        assertThat(preferred.leads()).isTrue();
    }

    @Test
    void a_leader_that_a_client_has_chosen_stays_although_the_previous_one_restarts() {
        SimulatedMember chosen = cluster.members().get(0);
        preferred.handOver(chosen.id());
        scheduler.runFor(300);
        preferred.crash();
        preferred.start();

        pass(70);

        assertThat(leaders).containsExactly(chosen);
    }

    private void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            scheduler.runFor(1000);
            cluster.running().stream()
                    .filter(SimulatedMember::leads)
                    .filter(
                            now ->
                                    leaders.isEmpty()
                                            || !leaders.get(leaders.size() - 1).equals(now))
                    .findFirst()
                    .ifPresent(leaders::add);
        }
        cluster.checkStates();
    }
}
