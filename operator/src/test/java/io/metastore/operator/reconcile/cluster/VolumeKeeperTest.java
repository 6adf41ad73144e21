package io.metastore.operator.reconcile.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.metastore.operator.manifest.StatefulSets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the volumes are deleted with. */
final class VolumeKeeperTest extends ReconcilerFixture {
    @Test
    void volumes_go_with_the_cluster_only_while_that_is_specified_and_never_with_the_set() {
        specify("{replicas: 1, storage: {whenDeleted: Delete}}");
        client.resource(StatefulSets.claim(cluster, 0)).create();
        settle();
        assertThat(whenTheSetIsDeleted()).isEqualTo("Retain");
        assertThat(ownersOfVolume()).containsExactly("MetaStoreCluster u");

        specify("{replicas: 1, paused: true, storage: {whenDeleted: Retain}}");
        reconcile();

        assertThat(ownersOfVolume()).isEmpty();
    }

    @Test
    void volumes_are_taken_away_from_a_stateful_set_that_would_delete_them() {
        specify("{replicas: 1}");
        settle();
        StatefulSet set = statefulSet();
        set.getSpec().getPersistentVolumeClaimRetentionPolicy().setWhenDeleted("Delete");
        client.resource(set).serverSideApply();
        createVolume("{kind: StatefulSet, name: demo, uid: s}, {kind: Archive, name: a, uid: a}");

        reconcile();

        assertThat(whenTheSetIsDeleted()).isEqualTo("Retain");
        assertThat(ownersOfVolume()).containsExactly("Archive a");
    }

    @Test
    void a_new_cluster_does_not_rescue_the_volumes_of_a_deleted_one() {
        specify("{replicas: 1, storage: {whenDeleted: Delete}}");
        createVolume("{kind: MetaStoreCluster, name: demo, uid: earlier}");

        reconcile();

        assertThat(ownersOfVolume()).containsExactly("MetaStoreCluster earlier");
    }

    private void createVolume(String owners) {
        create(
                """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data-demo-0, ownerReferences: [%s]}
                spec: {resources: {requests: {storage: 10Gi}}}
                """
                        .formatted(owners));
    }

    private String whenTheSetIsDeleted() {
        return statefulSet().getSpec().getPersistentVolumeClaimRetentionPolicy().getWhenDeleted();
    }

    private List<String> ownersOfVolume() {
        return client
                .persistentVolumeClaims()
                .inNamespace("team")
                .withName("data-demo-0")
                .get()
                .getMetadata()
                .getOwnerReferences()
                .stream()
                .map(owner -> owner.getKind() + " " + owner.getUid())
                .toList();
    }
}
