package io.metastore.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Seeds;
import io.metastore.simulation.Repair.Crash;
import io.metastore.simulation.Repair.Damage;
import io.metastore.simulation.Repair.Scene;
import io.metastore.simulation.Repair.Step;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/**
 * Members crash at every step of a repair, while clients check every response. Each seed stands for
 * a step and a crash. A fixed seed has one kind of damage, and a new one has all.
 */
@Tag("slow")
class RepairTest {
    private static final int CRASHES = Crash.values().length;
    private static final int SEEDS = Step.values().length * CRASHES;

    @Test
    @Tag("seeded")
    void a_repair_survives_a_crash_at_every_step(TestInfo test) {
        Seeds.of(test, SEEDS).few(2).neverMore().forEachInParallel(RepairTest::repair);
    }

    private static void repair(long seed) {
        int index = (int) (seed % SEEDS);
        Step step = List.of(Step.values()).get(index / CRASHES);
        Crash crash = List.of(Crash.values()).get(index % CRASHES);
        Damage[] all = Damage.values();
        List<Damage> damages = seed < SEEDS ? List.of(all[index % all.length]) : List.of(all);
        for (Damage damage : damages) {
            Scene scene = new Scene(damage, step, crash);
            assertThat(Simulation.run(seed, scene).counts())
                    .as("%s", scene)
                    .containsKeys("REMOVE_VOTER", "ADD_VOTER");
        }
    }
}
