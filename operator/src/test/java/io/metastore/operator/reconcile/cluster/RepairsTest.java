package io.metastore.operator.reconcile.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.metastore.operator.manifest.MemberProperties;
import io.metastore.operator.member.MemberDuties;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the operator does and says about members that repair themselves. */
@Tag("any-java")
final class RepairsTest extends ReconcilerFixture {
    private void run(boolean canRepair) {
        members.duties = new MemberDuties(Set.of(), canRepair, "", true);
        settle();
    }

    @Test
    void a_refused_repair_has_the_reason_of_the_leader() {
        run(true);
        assertThat(conditionOf("AutoRepair").getStatus()).isEqualTo("True");
        members.duties =
                new MemberDuties(Set.of(2L), true, "member 3 has not been responding", true);
        reconcile();
        reconcile();
        assertThat(conditionOf("AutoRepair").getMessage())
                .isEqualTo("member 3 has not been responding");
        assertThat(conditionOf("Available").getStatus()).isEqualTo("False");
        assertThat(conditionOf("Degraded").getMessage()).contains("member 2 in pod 1");
        assertThat(eventReasons()).containsOnlyOnce("RepairRefused", "Corrupt");
    }

    @Test
    void pods_of_an_earlier_operator_restart_only_when_the_level_allows_repairs() {
        run(false);
        var pod = client.pods().inNamespace("team").withName("demo-1");
        Pod earlier = pod.get();
        earlier.getMetadata().getAnnotations().remove(MemberProperties.REPAIR_ANNOTATION);
        pod.delete();
        String uid =
                client.resource(
                                earlier.edit()
                                        .editMetadata()
                                        .withResourceVersion(null)
                                        .endMetadata()
                                        .build())
                        .create()
                        .getMetadata()
                        .getUid();
        settle();
        assertThat(pod.get().getMetadata().getUid()).isEqualTo(uid);
        assertThat(conditionOf("AutoRepair").getReason()).isEqualTo("LevelTooLow");
        run(true);
        assertThat(pod.get().getMetadata().getAnnotations())
                .containsKey(MemberProperties.REPAIR_ANNOTATION);
    }
}
