package io.metastore.operator.reconcile.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.metastore.operator.api.ClusterStatus;
import io.metastore.operator.certificate.Authority;
import io.metastore.operator.certificate.BareCertificates;
import io.metastore.operator.certificate.Issued;
import io.metastore.operator.manifest.Certificate;
import io.metastore.operator.manifest.TlsSecrets;
import io.metastore.operator.reconcile.Conditions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The certificates of a cluster, and whose certificates it accepts. */
final class CertificateKeeperTest extends ReconcilerFixture {
    private static final String USER_HOST = "user.demo-client.team.svc";
    private static final String ONLY_OWN_CLIENTS =
            "--client-cert-allowed-hostname=" + USER_HOST + ",demo-client.team.svc";

    @Test
    void a_new_cluster_with_an_issuer_accepts_only_its_own_clients() {
        cluster.setStatus(Serialization.unmarshal("observedGeneration: -1", ClusterStatus.class));
        specify("{replicas: 1, tls: {issuer: {name: company}}}");

        reconcile();
        assertThat(memberFlags()).contains(ONLY_OWN_CLIENTS);
        reconcile();

        assertThat(memberFlags()).contains(ONLY_OWN_CLIENTS);
        assertThat(separated().getStatus()).isEqualTo("True");
        assertThat(requests().withName("demo.root").get().getSpec().dnsNames())
                .containsExactly(USER_HOST);
    }

    @Test
    void a_cluster_that_accepts_all_clients_gives_its_own_time_to_load_new_certificates() {
        runWithCertificatesThatNameNoCluster("{issuer: {name: company}}");
        clock.now = clock.now.plus(Duration.ofDays(40));
        reconcile();
        assertThat(separated().getMessage()).contains("demo.root");

        issueRoot(List.of(USER_HOST));
        reconcile();
        clock.now = clock.now.plus(Duration.ofDays(29));
        reconcile();
        reconcile();
        assertThat(memberFlags()).doesNotContain(ONLY_OWN_CLIENTS);
        assertThat(separated().getMessage()).contains("until 2026-03-12T");

        clock.now = clock.now.plus(Duration.ofDays(1));
        reconcile();
        reconcile();
        assertThat(memberFlags()).contains(ONLY_OWN_CLIENTS);
    }

    @Test
    void a_cluster_is_separated_on_request_as_soon_as_its_certificates_allow_it() {
        runWithCertificatesThatNameNoCluster("{issuer: {name: company}, clients: Cluster}");
        assertThat(memberFlags()).doesNotContain(ONLY_OWN_CLIENTS);

        issueRoot(List.of(USER_HOST));
        reconcile();
        reconcile();

        assertThat(memberFlags()).contains(ONLY_OWN_CLIENTS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tls: {issuer: {name: company}, clients: Issuer}",
                "tls: {issuer: {name: company}}, options: {client-cert-allowed-cn: root}"
            })
    void a_cluster_can_accept_other_clients_of_its_issuer(String fields) {
        specify("{replicas: 1, %s}".formatted(fields));

        reconcile();

        assertThat(memberFlags()).noneMatch(flag -> flag.contains("client-cert-allowed-hostname"));
        assertThat(separated().getStatus()).isEqualTo("False");
    }

    private void runWithCertificatesThatNameNoCluster(String tls) {
        specify("{replicas: 1, tls: %s}".formatted(tls));
        cluster.setStatus(Serialization.unmarshal("conditions: []", ClusterStatus.class));
        issueRoot(List.of());
        reconcile();
        reconcile();
    }

    /** What cert-manager does. */
    private void issueRoot(List<String> hosts) {
        Authority company = Authority.create("company", clock);
        Issued root = company.issue("root", hosts);
        String authority = company.own().certificate();
        client.resource(
                        TlsSecrets.of(
                                cluster, "demo.root", authority, root.certificate(), root.key()))
                .serverSideApply();
    }

    private List<String> memberFlags() {
        return statefulSet().getSpec().getTemplate().getSpec().getContainers().get(0).getArgs();
    }

    private Condition separated() {
        return Conditions.find(cluster.getStatus().conditions(), "Separated").orElseThrow();
    }

    @Test
    void the_certificate_of_a_removed_user_is_not_requested_any_more() {
        String spec = "{replicas: 1, tls: {issuer: {name: company}}, auth: {users: [%s]}}";
        specify(spec.formatted("{name: alice}, {name: bob}"));
        requests()
                .resource(Serialization.unmarshal("metadata: {name: demo.mine}", Certificate.class))
                .create();
        reconcile();

        specify(spec.formatted("{name: alice}"));
        reconcile();

        assertThat(requests().list().getItems())
                .extracting(request -> request.getMetadata().getName())
                .containsExactlyInAnyOrder("demo-tls", "demo.root", "demo.alice", "demo.mine");
    }

    private NonNamespaceOperation<
                    Certificate, KubernetesResourceList<Certificate>, Resource<Certificate>>
            requests() {
        return client.resources(Certificate.class).inNamespace("team");
    }

    @Test
    void an_authority_without_a_key_identifier_gets_one_and_keeps_its_key() throws Exception {
        specify("{replicas: 1, tls: {}}");
        Issued bare = BareCertificates.authority("demo CA", clock);
        client.resource(
                        TlsSecrets.of(
                                cluster,
                                "demo-ca",
                                bare.certificate(),
                                bare.certificate(),
                                bare.key()))
                .create();

        reconcile();

        String trusted = secretText("demo.root", TlsSecrets.AUTHORITY);
        assertThat(new Issued(trusted, "").parse().getExtensionValue("2.5.29.14")).isNotNull();
        assertThat(secretText("demo-ca", TlsSecrets.CERTIFICATE)).isEqualTo(trusted);
        assertThat(secretText("demo-ca", TlsSecrets.KEY))
                .isEqualTo(new Authority(bare, clock).withKeyForKamaji().own().key());
    }

    private String secretText(String secret, String key) {
        return TlsSecrets.text(client.secrets().inNamespace("team").withName(secret).get(), key);
    }
}
