package io.metastore.operator.reconcile.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.operator.member.MemberDuties;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What the operator does and says about members that repair themselves. */
final class RepairsTest extends ReconcilerFixture {

    @Test
    void a_refused_repair_has_the_reason_of_the_leader() {
        settle();
        assertThat(conditionOf("AutoRepair").getStatus()).isEqualTo("True");
        members.duties = new MemberDuties(Set.of(2L), "member 3 has not been responding");
        reconcile();
        reconcile();
        assertThat(conditionOf("AutoRepair").getMessage())
                .isEqualTo("member 3 has not been responding");
        assertThat(conditionOf("Available").getStatus()).isEqualTo("False");
        assertThat(conditionOf("Degraded").getMessage()).contains("member 2 in pod 1");
        assertThat(eventReasons()).containsOnlyOnce("RepairRefused", "Corrupt");
    }
}
