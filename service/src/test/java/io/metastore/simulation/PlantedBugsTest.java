package io.metastore.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.simulation.raft.Bugs;
import io.metastore.simulation.raft.Bugs.Bug;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The simulation finds what it is there for. */
class PlantedBugsTest {
    private static final int SEEDS_MAX = 200;

    /** Where to begin the search for a bug that the first seeds miss. This only saves time. */
    private static final Map<Bug, Integer> FIRST_SEEDS =
            Map.of(
                    Bug.RETRIES_ARE_NOT_RECOGNISED, 53,
                    Bug.READ_INDEX_WITHOUT_MAJORITY, 2,
                    Bug.TRUNCATED_BEFORE_SNAPSHOT_IS_DURABLE, 2,
                    Bug.COMMITTED_WITHOUT_MAJORITY, 6);

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void a_planted_bug_is_found(Bug bug) {
        int first = FIRST_SEEDS.getOrDefault(bug, 0);
        LongStream seeds = LongStream.range(0, SEEDS_MAX).map(i -> (first + i) % SEEDS_MAX);

        // One after the other, because the first usually finds it.
        assertThat(seeds.anyMatch(seed -> isFound(bug, seed))).isTrue();
    }

    private static boolean isFound(Bug bug, long seed) {
        try {
            Simulation.run(seed, Bugs.of(bug));
            return false;
        } catch (SimulationFailure e) {
            return true;
        }
    }
}
