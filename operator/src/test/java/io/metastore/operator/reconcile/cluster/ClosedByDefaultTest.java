package io.metastore.operator.reconcile.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.metastore.operator.api.ClusterSpec;
import io.metastore.operator.api.ClusterStatus;
import io.metastore.operator.api.ClusterStatusBuilder;
import io.metastore.operator.manifest.Names;
import io.metastore.operator.manifest.Ports;
import io.metastore.operator.manifest.Protections;
import io.metastore.operator.manifest.StatefulSets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new cluster lets no strangers in, and one that runs keeps its clients. */
final class ClosedByDefaultTest extends ReconcilerFixture {
    private static final String OF_CHART = "{replicas: 1, secureWhenCreated: true}";

    @Test
    void a_new_plain_cluster_admits_its_namespace_the_operator_and_scrapes() {
        settle();

        assertThat(admitted(Ports.CLIENT))
                .flatMap(peer -> peer.getNamespaceSelector().getMatchLabels().values())
                .containsExactly("team", "operators");
        assertThat(admitted(Ports.METRICS)).as("no limit").isEmpty();
        assertThat(stateOf("ClientsLimited")).isEqualTo("True OwnNamespace");
    }

    @Test
    void a_cluster_of_an_earlier_operator_keeps_its_clients() {
        cluster.setStatus(new ClusterStatusBuilder().observedGeneration(1L).build());

        settle();

        assertThat(admitted(Ports.CLIENT)).as("no limit").isEmpty();
        assertThat(stateOf("ClientsLimited")).isEqualTo("False Everybody");
        assertThat(eventReasons()).containsOnlyOnce("Everybody");
    }

    @Test
    void a_new_cluster_of_the_chart_gets_tls_and_users_before_anything_starts() {
        specify(OF_CHART);

        reconcile();

        assertThat(stored().tls()).isNotNull();
        assertThat(stored().auth()).isNotNull();
        assertThat(statefulSet()).isNull();
    }

    @Test
    void an_upgrade_of_the_chart_adds_neither() {
        settle();
        specify(OF_CHART);

        settle();

        assertThat(stored().tls()).isNull();
        assertThat(stored().auth()).isNull();
    }

    @Test
    void a_cluster_that_continues_with_plain_volumes_stays_plain() {
        client.resource(StatefulSets.claim(cluster, 0, 1)).create();
        specify(OF_CHART);

        settle();

        assertThat(stored().tls()).isNull();
    }

    @Test
    void a_cluster_that_continues_with_secure_volumes_is_secure_again() {
        client.resource(StatefulSets.claim(cluster, 0, 1)).create();
        specify("{replicas: 1, tls: {}, auth: {}}");
        settle();
        reconcile();
        cluster.setStatus(null);
        specify(OF_CHART);

        reconcile();

        assertThat(stored().auth()).isNotNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{observedGeneration: -1} | true",
                "{observedGeneration: 1, standby: {}} | true",
                "{observedGeneration: 1, standby: {mode: Empty}} | true",
                "{observedGeneration: 1, standby: {mode: Empty}, tenants: {total: 1}} | false",
                "{observedGeneration: 1, standby: {mode: Loading}} | false",
                "{observedGeneration: 1, standby: {mode: Primary}} | false",
                "{observedGeneration: 1} | false"
            })
    void a_new_standby_admits_no_client_before_it_follows(String status, boolean closed) {
        specify("{replicas: 1, tls: {}, standby: {from: 'https://first:2379'}}");
        cluster.setStatus(Serialization.unmarshal("---\n" + status, ClusterStatus.class));

        assertThat(admitted(Ports.CLIENT))
                .hasSize(closed ? 2 : 0)
                .allMatch(
                        peer ->
                                peer.getPodSelector()
                                        .getMatchLabels()
                                        .containsValue(Names.MANAGER));
    }

    private ClusterSpec stored() {
        return client.resource(cluster).get().getSpec();
    }

    private List<NetworkPolicyPeer> admitted(int port) {
        return Protections.networkPolicy(cluster, "operators").getSpec().getIngress().stream()
                .filter(
                        rule ->
                                rule.getPorts().stream()
                                        .anyMatch(one -> one.getPort().getIntVal() == port))
                .findFirst()
                .orElseThrow()
                .getFrom();
    }
}
