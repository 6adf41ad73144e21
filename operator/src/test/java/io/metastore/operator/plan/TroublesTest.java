package io.metastore.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.TroubleCause;
import org.junit.jupiter.api.Test;

/** What the planner does while a member reports a trouble of its own. */
final class TroublesTest {
    @Test
    void a_trouble_does_not_spread_a_template_that_never_gets_ready() {
        Scene scene = Scene.settled(3).wantsTemplate("new").pod(2, "new").starting(2);

        assertThat(scene.complains(1, Refusal.None).next()).isInstanceOf(Decision.Wait.class);
    }

    @Test
    void stuck_writes_restart_a_member_at_fault_and_not_the_sound_one() {
        Scene scene =
                Scene.settled(3)
                        .wantsTemplate("new")
                        .complains(0, Refusal.WritesStuck)
                        .complains(1, Refusal.None)
                        .complains(2, Refusal.None);

        assertThat(scene.next().text()).startsWith("restart pod 1");
    }

    @Test
    void a_trouble_does_not_hold_up_a_new_member() {
        Scene scene = Scene.settled(3).wantsReplicas(5).complains(1, Refusal.None);

        assertThat(scene.next().text()).isEqualTo("add a learner for pod 3");
    }

    @Test
    void two_blocked_timers_do_not_hold_up_the_restart_that_cures_them() {
        TroubleCause timer = TroubleCause.TIMER;
        Scene scene = Scene.settled(3).wantsTemplate("new").complains(1, Refusal.None, timer);

        assertThat(scene.complains(2, Refusal.None, timer).next().text())
                .startsWith("restart pod 1");
        assertThat(scene.complains(2, Refusal.None).next().text()).startsWith("restart pod 2");
    }
}
