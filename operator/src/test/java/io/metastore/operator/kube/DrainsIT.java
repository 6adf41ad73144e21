package io.metastore.operator.kube;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Asks the API server which members a drain could evict, while one and then two of three hang. */
final class DrainsIT {
    private static final String NAME = "drained";
    private static final List<String> PODS = List.of("drained-0", "drained-1", "drained-2");

    @Test
    void the_last_member_stays_and_no_broken_one_blocks_a_drain_for_ever() throws Exception {
        try (KubeLab lab = KubeLab.start();
                OperatorProcess operator =
                        lab.operator("metastore-operator", "operator-0", false)) {
            lab.create(
                    """
                    apiVersion: metastore.io/v1alpha1
                    kind: MetaStoreCluster
                    metadata: {name: drained, namespace: default}
                    spec: {replicas: 3}
                    """);
            lab.await("three members", () -> lab.isSettled(NAME, 3));
            assertThat(evictable(lab, 3)).isEqualTo(PODS);

            lab.signal("drained-2", "STOP");
            assertThat(evictable(lab, 2)).containsExactly("drained-2");

            lab.signal("drained-1", "STOP");
            assertThat(evictable(lab, 0)).isEmpty();

            makeUnreadySince(lab, Instant.now().minus(Duration.ofHours(1)));
            lab.await("two pods without a budget", () -> unprotected(lab) == 2);
            assertThat(evictable(lab, 0)).containsExactly("drained-1", "drained-2");

            lab.signal("drained-1", "CONT");
            lab.signal("drained-2", "CONT");
            lab.await("all pods in the budget", () -> unprotected(lab) == 0);
            assertThat(evictable(lab, 3)).isEqualTo(PODS);
            assertThat(operator.metrics()).doesNotContain("RestartPod", "RemoveMember");
            assertThat(lab.rights().refused()).isEmpty();
        }
    }

    /** Waits until the budget counts so many ready pods. Nothing is really evicted. */
    private static List<String> evictable(KubeLab lab, int ready) throws Exception {
        var budgets = lab.admin().policy().v1().podDisruptionBudget();
        var budget = budgets.inNamespace(KubeLab.NAMESPACE).withName(NAME);
        lab.await(
                ready + " ready pods", () -> budget.get().getStatus().getCurrentHealthy() == ready);
        List<String> evictable = new ArrayList<>();
        for (String pod : PODS) {
            Path request =
                    Files.writeString(
                            lab.directory().resolve("eviction.json"),
                            """
                            {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "%s"},
                             "deleteOptions": {"dryRun": ["All"]}}
                            """
                                    .formatted(pod));
            String path = "/api/v1/namespaces/default/pods/%s/eviction".formatted(pod);
            String answer = lab.kubectl("create", "--raw", path, "-f", request.toString());
            assertThat(answer).containsAnyOf("\"Success\"", "disruption budget");
            if (answer.contains("\"Success\"")) {
                evictable.add(pod);
            }
        }
        return evictable;
    }

    private static void makeUnreadySince(KubeLab lab, Instant time) throws Exception {
        String status =
                """
                {"status": {"conditions": [{"type": "Ready", "status": "False", "lastTransitionTime": "%s"}]}}
                """
                        .formatted(time.truncatedTo(ChronoUnit.SECONDS));
        for (String pod : PODS) {
            assertThat(lab.kubectl("patch", "pod", pod, "--subresource=status", "-p", status))
                    .contains("patched");
        }
    }

    private static long unprotected(KubeLab lab) {
        return lab.members(NAME).stream()
                .filter(pod -> pod.getMetadata().getLabels().containsKey("metastore.io/evictable"))
                .count();
    }
}
