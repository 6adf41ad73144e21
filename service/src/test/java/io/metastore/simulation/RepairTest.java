package io.metastore.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Seeds;
import io.metastore.simulation.Repair.Crash;
import io.metastore.simulation.Repair.Damage;
import io.metastore.simulation.Repair.Scene;
import io.metastore.simulation.Repair.Step;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Members crash at every step of a repair, while clients check every response. Without {@code
 * -Pfull}, each step is combined with each crash and with some kinds of damage.
 */
class RepairTest {
    @Test
    void a_repair_survives_a_crash_at_every_step() {
        List<Scene> scenes = new ArrayList<>();
        for (Step step : Step.values()) {
            for (Crash crash : Crash.values()) {
                Damage[] all = Damage.values();
                List<Damage> damages =
                        Seeds.areMany() ? List.of(all) : List.of(all[scenes.size() % all.length]);
                damages.forEach(damage -> scenes.add(new Scene(damage, step, crash)));
            }
        }

        assertThat(
                        scenes.parallelStream()
                                .map(scene -> Simulation.run(scenes.indexOf(scene), scene)))
                .allSatisfy(
                        life ->
                                assertThat(life.counts())
                                        .containsKeys("REMOVE_VOTER", "ADD_VOTER"));
    }
}
