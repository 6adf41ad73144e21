package io.metastore.operator.reconcile.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.metastore.operator.manifest.MemberPods;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which changes of a specification reach the members without a restart. */
final class PodSettingsTest extends ReconcilerFixture {
    private List<String> before = List.of();

    @BeforeEach
    void run() {
        members.reloadable = Set.of("log-level", "quota-backend-bytes");
        change("options: {log-level: warn}");
        before = uids();
    }

    private void change(String fields) {
        specify("{replicas: 3, " + fields + "}");
        settle();
    }

    private List<Pod> all() {
        return client.pods().inNamespace("team").list().getItems();
    }

    private List<String> uids() {
        return all().stream().map(pod -> pod.getMetadata().getUid()).toList();
    }

    @Test
    void reloadable_settings_reach_the_pods_and_the_template_without_a_restart() {
        change("quota: 1Mi");

        assertThat(all())
                .map(PodSettings::overrides)
                .containsOnly(Map.of("quota-backend-bytes", "1048576", "log-level", ""));
        assertThat(MemberPods.flags(statefulSet().getSpec().getTemplate().getSpec()))
                .containsEntry("quota-backend-bytes", "1048576")
                .doesNotContainKey("log-level");
        change("options: {log-level: warn}");
        assertThat(all()).map(PodSettings::overrides).containsOnly(Map.of());
        assertThat(uids()).isEqualTo(before);
        assertThat(eventReasons()).contains("SettingsChanged");
    }

    @Test
    void the_token_of_a_standby_is_no_reason_for_a_restart() {
        change("quota: 1Mi, standby: {from: 'https://first:2379'}");

        assertThat(all())
                .map(PodSettings::overrides)
                .allMatch(values -> values.containsKey("quota-backend-bytes"));
        assertThat(uids()).isEqualTo(before);
    }

    @Test
    void any_other_difference_restarts_the_pods() {
        change("quota: 1Mi, options: {snapshot-count: '5'}");
        assertThat(uids()).doesNotContainAnyElementsOf(before);

        before = uids();
        change("quota: 2Mi, options: {snapshot-count: '5'}, pod: {javaOptions: -Xss1m}");
        assertThat(uids()).doesNotContainAnyElementsOf(before);
    }

    @Test
    void members_that_do_not_take_the_settings_are_restarted() {
        members.reloadable = Set.of();

        change("quota: 1Mi");

        assertThat(uids()).doesNotContainAnyElementsOf(before);
    }
}
