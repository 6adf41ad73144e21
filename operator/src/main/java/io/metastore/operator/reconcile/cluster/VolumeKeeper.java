package io.metastore.operator.reconcile.cluster;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.manifest.Names;
import io.metastore.operator.manifest.VolumeOwners;
import io.metastore.operator.reconcile.ClusterObjects;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Makes the volumes follow {@code storage.whenDeleted}. This is not a step of the planner, because
 * the cluster may be deleted right after the change: it must not wait for anything.
 */
@ApplicationScoped
public class VolumeKeeper {

    private static final String RETAIN =
            "{\"spec\":{\"persistentVolumeClaimRetentionPolicy\":{\"whenDeleted\":\"Retain\"}}}";

    private final KubernetesClient client;

    VolumeKeeper(KubernetesClient client) {
        this.client = client;
    }

    /** The volumes of a paused cluster are still saved from deletion, but not given up to it. */
    void keep(MetaStoreCluster cluster) {
        if (cluster.getSpec().isPaused()
                && cluster.getSpec().storageOrDefault().deletesWhenDeleted()) {
            return;
        }
        Names names = Names.of(cluster);
        // First, because the stateful set would take its claims back.
        retainInStatefulSet(names);
        for (PersistentVolumeClaim claim : new ClusterObjects(client, names).claims()) {
            if (Observations.ordinal(claim.getMetadata().getName(), names.claims()).isPresent()
                    && claim.getMetadata().getDeletionTimestamp() == null) {
                setOwners(cluster, claim);
            }
        }
    }

    /**
     * When a node is deleted, its pods go too, and only the claim can tell where its volume was.
     */
    void recordNodes(MetaStoreCluster cluster) {
        Names names = Names.of(cluster);
        var objects = new ClusterObjects(client, names);
        Map<String, PersistentVolumeClaim> claims = new HashMap<>();
        objects.claims().forEach(claim -> claims.put(claim.getMetadata().getName(), claim));
        for (Pod pod : objects.pods()) {
            OptionalInt ordinal =
                    Observations.ordinal(pod.getMetadata().getName(), names.cluster());
            var claim = ordinal.isEmpty() ? null : claims.get(names.claim(ordinal.getAsInt()));
            if (claim == null || !Observations.isReady(pod)) {
                continue;
            }
            String node = pod.getSpec().getNodeName();
            if (node != null
                    && !node.equals(
                            claim.getMetadata().getAnnotations().get(Names.NODE_ANNOTATION))) {
                patch(claim, "annotations", Map.of(Names.NODE_ANNOTATION, node));
            }
        }
    }

    /** Records on the claims what a later cluster of this name must know before it uses them. */
    void recordOrigin(MetaStoreCluster cluster) {
        if (!OldClaims.hasStarted(cluster)) {
            return;
        }
        Map<String, String> marks = new HashMap<>();
        OldClaims.origin(cluster).ifPresent(text -> marks.put(Names.RESTORED_ANNOTATION, text));
        if (cluster.getSpec().auth() != null) {
            marks.put(Names.SECURE_ANNOTATION, "true");
        }
        for (PersistentVolumeClaim claim : ClusterObjects.of(client, cluster).claims()) {
            if (!claim.getMetadata().getAnnotations().entrySet().containsAll(marks.entrySet())) {
                patch(claim, "annotations", marks);
            }
        }
    }

    /**
     * The pod of a finished restore or recovery keeps a deleted claim from going. It stays until
     * then, for its log. Before the first start it stays anyway, or an empty cluster would take the
     * place of the restored one.
     */
    void releaseDeletedClaims(MetaStoreCluster cluster) {
        if (cluster.getStatus() == null || cluster.getStatus().clusterId() == null) {
            return;
        }
        Names names = Names.of(cluster);
        for (PersistentVolumeClaim claim : new ClusterObjects(client, names).claims()) {
            if (claim.isMarkedForDeletion()) {
                var pods = client.pods().inNamespace(names.namespace()).withLabels(names.labels());
                for (Pod pod : pods.list().getItems()) {
                    if (isOfFinishedJob(pod) && mounts(pod, claim)) {
                        client.resource(pod).withGracePeriod(0).delete();
                    }
                }
            }
        }
    }

    private static boolean isOfFinishedJob(Pod pod) {
        String phase = pod.getStatus().getPhase();
        return ("Succeeded".equals(phase) || "Failed".equals(phase))
                && "Never".equals(pod.getSpec().getRestartPolicy());
    }

    private static boolean mounts(Pod pod, PersistentVolumeClaim claim) {
        String name = claim.getMetadata().getName();
        return pod.getSpec().getVolumes().stream()
                .map(Volume::getPersistentVolumeClaim)
                .anyMatch(source -> source != null && name.equals(source.getClaimName()));
    }

    private void retainInStatefulSet(Names names) {
        var resource = new ClusterObjects(client, names).statefulSet();
        StatefulSet set = resource.get();
        var policy = set == null ? null : set.getSpec().getPersistentVolumeClaimRetentionPolicy();
        if (policy != null && "Delete".equals(policy.getWhenDeleted())) {
            resource.patch(KubernetesSteps.MERGE, RETAIN);
        }
    }

    private void setOwners(MetaStoreCluster cluster, PersistentVolumeClaim claim) {
        List<OwnerReference> present = claim.getMetadata().getOwnerReferences();
        List<OwnerReference> wanted = VolumeOwners.of(cluster, present);
        if (!wanted.equals(present)) {
            patch(claim, "ownerReferences", wanted);
        }
    }

    private void patch(PersistentVolumeClaim claim, String field, Object value) {
        // With the UID, the patch fails for a newer claim of the same name.
        var metadata = Map.of("uid", claim.getMetadata().getUid(), field, value);
        String patch = client.getKubernetesSerialization().asJson(Map.of("metadata", metadata));
        client.resource(claim).patch(KubernetesSteps.MERGE, patch);
    }
}
