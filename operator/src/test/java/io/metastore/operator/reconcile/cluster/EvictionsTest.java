package io.metastore.operator.reconcile.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.MemberTrouble;
import io.metastore.api.TroubleCause;
import io.metastore.operator.manifest.Names;
import io.metastore.operator.reconcile.ClusterObjects;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which pods leave the disruption budget. {@code DrainsIT} shows what Kubernetes makes of it. */
final class EvictionsTest extends ReconcilerFixture {
    @BeforeEach
    void noPodIsReady() {
        settle();
        for (int ordinal : pods()) {
            changePod(
                    ordinal,
                    "status: {conditions: [{type: Ready, status: 'False', lastTransitionTime: '%s'}]}"
                            .formatted(clock.now));
        }
    }

    @Test
    void members_with_faults_of_their_own_leave_in_the_end_and_the_one_that_waits_for_them_stays() {
        members.stop(address(2));
        trouble(1, TroubleCause.DISK);
        trouble(0, TroubleCause.COMMIT);

        assertThat(evictableAfter(9)).isEmpty();
        assertThat(evictableAfter(2)).containsExactly(1, 2);
        members.majority = false;
        assertThat(evictableAfter(600)).containsExactly(1, 2);
    }

    @Test
    void pods_that_never_get_ready_beside_a_healthy_majority_leave_until_they_are_ready() {
        assertThat(evictableAfter(11)).containsExactly(0, 1, 2);

        changePod(1, "status: {conditions: [{type: Ready, status: 'True'}]}");
        assertThat(evictableAfter(0)).containsExactly(0, 2);
    }

    @Test
    void the_pods_of_a_paused_cluster_stay() {
        specify("{replicas: 3, paused: true}");

        assertThat(evictableAfter(11)).isEmpty();
    }

    private void trouble(int ordinal, TroubleCause cause) {
        members.troubles.put(address(ordinal), List.of(new MemberTrouble(cause, cause.label())));
    }

    private List<Integer> evictableAfter(int minutes) {
        clock.now = clock.now.plus(Duration.ofMinutes(minutes));
        reconcile();
        var objects = ClusterObjects.of(client, cluster);
        return pods().stream()
                .filter(
                        ordinal ->
                                objects.pod(ordinal)
                                        .get()
                                        .getMetadata()
                                        .getLabels()
                                        .containsKey(Names.EVICTABLE_LABEL))
                .toList();
    }
}
