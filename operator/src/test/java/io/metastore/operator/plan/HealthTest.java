package io.metastore.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What is said about a cluster, whatever the next step is. */
final class HealthTest {
    /** The reasons of the outage, the degradation and the unreadiness. */
    private static String reasons(Scene scene) {
        Health health = Health.of(scene.state(), 3);
        return Stream.of(health.outage(), health.degradation(), health.unreadiness())
                .map(problem -> problem.map(found -> found.reason().name()).orElse("-"))
                .collect(Collectors.joining(" "));
    }

    @Test
    void planned_changes_are_no_degradation() {
        assertThat(reasons(Scene.settled(3))).isEqualTo("- - -");
        assertThat(reasons(Scene.settled(3).wantsReplicas(5))).isEqualTo("- - Scaling");
        assertThat(reasons(Scene.settled(2).wantsReplicas(1))).isEqualTo("- - Scaling");
        assertThat(reasons(Scene.settled(3).wantsTemplate("u"))).isEqualTo("- - Updating");
        assertThat(reasons(Scene.settled(3).withoutFleet().withoutJoinList()))
                .isEqualTo("Starting - Starting");
    }

    @Test
    void a_cluster_is_degraded_until_the_replacement_votes() {
        assertThat(reasons(Scene.settled(3).withoutMember(2)))
                .isEqualTo("- MemberMissing MemberMissing");
        assertThat(reasons(Scene.settled(3).learner(2, true)))
                .isEqualTo("- MemberMissing MemberMissing");
    }

    @Test
    void the_last_of_three_members_is_degraded_also_while_its_pod_starts() {
        assertThat(reasons(Scene.settled(1).starting(0))).isEqualTo("Starting - Starting");
        assertThat(reasons(Scene.settled(1).wantsReplicas(3).starting(0)))
                .isEqualTo("Starting MemberMissing Starting");
    }

    @Test
    void a_pause_hides_nothing() {
        Scene scene = Scene.settled(3).wants(new DesiredState(3, "t", true, true, true));

        assertThat(reasons(scene.down(1))).isEqualTo("- MemberDown MemberDown");
        assertThat(reasons(scene.corrupt(0))).isEqualTo("Corrupt Corrupt Corrupt");
        assertThat(reasons(scene.withoutQuorum())).isEqualTo("QuorumLost QuorumLost QuorumLost");
    }

    @ParameterizedTest
    @EnumSource(names = {"NoSpace", "DisksFull", "WritesStuck"})
    void refused_writes_are_an_outage_that_an_update_may_end(Refusal refusal) {
        Scene scene = Scene.settled(3).leaderSays(Set.of(), refusal);

        assertThat(reasons(scene)).isEqualTo("%1$s %1$s %1$s".formatted(refusal));
        assertThat(scene.next()).isInstanceOf(Decision.Blocked.class);
        assertThat(scene.wantsTemplate("u").next()).isInstanceOf(Decision.Act.class);
    }

    @Test
    void a_restart_is_no_reason_to_restore_a_backup() {
        Scene scene = Scene.settled(1).down(0).troubled(0, Trouble.Kind.Restarting).withoutQuorum();

        assertThat(reasons(scene)).isEqualTo("QuorumLost QuorumLost Restarting");
        assertThat(scene.next().text()).doesNotContain("backup");
    }
}
