package io.metastore.operator.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.operator.api.Mode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A cluster with TLS and users, and its standby, as their administrator handles them. */
record TwoSites(KubeLab lab, String first, String second) {
    private static final String FOLLOW =
            "{\"standby\":{\"from\":\"https://%1$s-client.default.svc:2379\",\"secretName\":\"%1$s.root\"}}";

    void createStandby() throws IOException {
        lab.create(
                Files.readString(Path.of("../deploy/kustomize/samples/standby.yaml"))
                        .replace("replicas: 3", "replicas: 1"));
    }

    /** The old primary becomes a standby, although its specification does not say so. */
    void switchOver() throws IOException, InterruptedException {
        awaitReason(second, "Following", "Current");
        assertThat(lab.status(second).standby().lagSeconds()).isLessThan(10);
        assertThatThrownBy(() -> put(second, "early")).hasMessageContaining("is a standby");
        put(first, "before");
        promote(second, "Switch");
        awaitReason(second, "Promoted", "Primary");
        assertThat(get(second, "before")).isEqualTo(first);
        put(second, "after");
        assertThatThrownBy(() -> put(first, "late")).hasMessageContaining("is a standby");
        lab.await(
                "the end of the job",
                () ->
                        lab.admin()
                                        .batch()
                                        .v1()
                                        .jobs()
                                        .inNamespace(KubeLab.NAMESPACE)
                                        .withName(second + "-promote")
                                        .get()
                                        .getStatus()
                                        .getCompletionTime()
                                != null);
        lab.patch(second, "{\"standby\":null}");
        lab.await(
                "no follower and no job",
                () ->
                        lab.admin()
                                        .pods()
                                        .inNamespace(KubeLab.NAMESPACE)
                                        .withLabel("app.kubernetes.io/instance", second)
                                        .list()
                                        .getItems()
                                        .size()
                                == 1);
        awaitReason(first, "Following", "NoFollower");
    }

    /** It needs no new copy. */
    void failBack() throws IOException, InterruptedException {
        lab.patch(first, FOLLOW.formatted(second));
        awaitReason(first, "Following", "Current");
        promote(first, "Switch");
        awaitReason(first, "Promoted", "Primary");
        assertThat(get(first, "after")).isEqualTo(second);
        put(first, "back");
    }

    void loseThePrimary() throws IOException, InterruptedException {
        lab.patch(second, FOLLOW.formatted(first));
        awaitReason(second, "Following", "Current");
        promote(second, "AcceptDataLoss");
        awaitReason(second, "Promoted", "PromotionFailed");
        lab.kubectl("delete", "msc", first, "--wait=true");
        awaitReason(second, "Following", "StandbyBehind");
        assertThat(lab.status(second).standby().mode()).isEqualTo(Mode.Standby);

        promote(second, "Switch");
        awaitReason(second, "Promoted", "Promoting");
        lab.patch(second, "{\"standby\":{\"promote\":null}}");
        awaitReason(second, "Promoted", "Aborting");
        promote(second, "AcceptDataLoss");
        awaitReason(second, "Promoted", "Primary");
        assertThat(get(second, "back")).isEqualTo(first);
        put(second, "alone");
    }

    private void promote(String cluster, String how) throws IOException, InterruptedException {
        assertThat(lab.patch(cluster, "{\"standby\":{\"promote\":\"%s\"}}".formatted(how)))
                .contains("patched");
    }

    private void awaitReason(String cluster, String type, String reason)
            throws InterruptedException {
        lab.await(
                "%s of %s".formatted(reason, cluster),
                () ->
                        lab.status(cluster).conditions() != null
                                && lab.status(cluster).conditions().stream()
                                        .anyMatch(
                                                c ->
                                                        c.getType().equals(type)
                                                                && c.getReason().equals(reason)));
    }

    private void put(String cluster, String key) {
        Kv.put(new SecureCluster(lab, cluster).channel(0, "root"), key, cluster);
    }

    private String get(String cluster, String key) {
        return Kv.get(new SecureCluster(lab, cluster).channel(0, "root"), key);
    }
}
