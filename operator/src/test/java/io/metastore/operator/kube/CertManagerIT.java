package io.metastore.operator.kube;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.cert.Certificate;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * A cluster whose certificates come from cert-manager. Its real controllers run beside the packaged
 * operator. Started by {@code .ci/long operator}.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("cert-manager")
final class CertManagerIT {
    private static final String NAME = "company";
    private static final int SIZE = 1;

    private static KubeLab lab;
    private static OperatorProcess operator;
    private static CertManager certManager;
    private static SecureCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        lab = KubeLab.start();
        certManager = CertManager.start(lab);
        operator = lab.operator("metastore-operator", "operator-0", false);
        cluster = new SecureCluster(lab, NAME);
    }

    @AfterAll
    static void stop() throws Exception {
        if (operator != null) {
            operator.close();
        }
        if (certManager != null) {
            certManager.close();
        }
        if (lab != null) {
            lab.close();
        }
    }

    private static Writer writer() {
        return new Writer(
                IntStream.range(0, SIZE).mapToObj(n -> cluster.channel(n, "root")).toList());
    }

    @Test
    @Order(1)
    void members_start_with_the_certificate_as_soon_as_it_is_issued() throws Exception {
        lab.create(
                """
                apiVersion: metastore.io/v1alpha1
                kind: MetaStoreCluster
                metadata: {name: company, namespace: default}
                spec: {replicas: %d, tls: {issuer: {name: internal}}}
                """
                        .formatted(SIZE));
        lab.await("pods", () -> !lab.members(NAME).isEmpty());
        certManager.createIssuer("internal");

        lab.await("a healthy cluster", () -> lab.isSettled(NAME, SIZE));
        assertThat(cluster.presentedBy(0)).isEqualTo(cluster.issued());
        assertThat(lab.kubectl("get", "secret", "company-ca")).contains("NotFound");
    }

    @Test
    @Order(2)
    void members_use_a_renewed_certificate_while_they_serve() throws Exception {
        List<String> pods = KubeLab.uids(lab.members(NAME));
        Certificate old = cluster.issued();
        try (Writer writer = writer()) {
            certManager.renew("company-tls");

            for (int ordinal = 0; ordinal < SIZE; ordinal++) {
                int member = ordinal;
                lab.await(
                        "another certificate of member " + member,
                        () ->
                                !cluster.issued().equals(old)
                                        && cluster.presentedBy(member).equals(cluster.issued()));
            }
            writer.stop();
            assertThat(writer.acknowledged()).isPositive();
            assertThat(writer.lost()).isEmpty();
        }
        assertThat(KubeLab.uids(lab.members(NAME))).isEqualTo(pods);
        assertThat(lab.members(NAME))
                .allMatch(
                        pod ->
                                pod.getStatus().getContainerStatuses().get(0).getRestartCount()
                                        == 0);
    }
}
