package io.metastore.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Seeds;
import io.metastore.simulation.Simulation.Result;
import io.metastore.simulation.raft.Bugs;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Many lives of a cluster, each from a seed. A failure tells the last steps. */
class SimulationTest {
    /**
     * A cluster that gets less done has hardly lived. Faults may do that to one life in a hundred,
     * and by chance to a few more of a hundred new ones.
     */
    private static final int ENTRIES_MIN = 75;

    private static final int ANSWERS_MIN = 100;

    /** What the lives together have to have gone through; otherwise they prove little. */
    private static final List<String> EXERCISED =
            List.of(
                    "elections",
                    "ends",
                    "retries",
                    "revisions with a time",
                    "revisions without a time",
                    "snapshots installed",
                    "COMMIT_FAILS",
                    "CRASH_AFTER_COMMIT",
                    "CRASH_BEFORE_COMMIT",
                    "CRASH_IN_RESTORE",
                    "CRASH_IN_SNAPSHOT",
                    "NO_ROOM_FOR_SNAPSHOT",
                    "SNAPSHOT_FAILS");

    @Test
    @Tag("seeded")
    void a_cluster_keeps_its_promises_under_faults(TestInfo test) {
        Seeds seeds = Seeds.of(test, 100).few(3);
        List<Result> results = seeds.map(seed -> Simulation.run(seed, Bugs.none()));

        if (seeds.areEnough()) {
            assertThat(totals(results)).containsKeys(EXERCISED.toArray(String[]::new));
        }
        assertThat(results)
                .filteredOn(life -> life.answers() < ANSWERS_MIN || life.entries() < ENTRIES_MIN)
                .hasSizeLessThanOrEqualTo(results.size() / (seeds.areEnough() ? 100 : 10));
    }

    @Test
    @Tag("seeded")
    void a_standby_is_always_a_prefix_of_its_primary(TestInfo test) {
        Seeds seeds = Seeds.of(test, 20).few(1);

        List<Result> results = seeds.map(Simulation::runWithStandby);

        if (seeds.areEnough()) {
            assertThat(totals(results))
                    .containsKeys(
                            "prefixes",
                            "followers killed",
                            "imports lost",
                            "imports repeated",
                            "copies begun again",
                            "promotions");
        }
    }

    @Test
    @Tag("seeded")
    void each_tenant_has_a_history_of_its_own_while_others_come_and_go(TestInfo test) {
        Seeds seeds = Seeds.of(test, 12);

        List<Result> results = seeds.map(Simulation::runWithTenants);

        if (seeds.areEnough()) {
            assertThat(totals(results))
                    .containsKeys(
                            "ends",
                            "snapshots installed",
                            "entries of several tenants",
                            "commands of removed tenants");
        }
    }

    @Test
    @Tag("slow")
    void the_same_seed_makes_the_same_steps() {
        Result first = Simulation.run(7, Bugs.none());
        Result second = Simulation.run(7, Bugs.none());
        Result other = Simulation.run(8, Bugs.none());

        assertThat(second).isEqualTo(first);
        assertThat(other.digest()).isNotEqualTo(first.digest());
    }

    private static Map<String, Long> totals(List<Result> results) {
        Map<String, Long> totals = new TreeMap<>();
        results.forEach(
                result ->
                        result.counts()
                                .forEach((what, count) -> totals.merge(what, count, Long::sum)));
        return totals;
    }
}
