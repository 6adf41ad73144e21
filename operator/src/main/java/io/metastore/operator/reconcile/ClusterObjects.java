package io.metastore.operator.reconcile;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.manifest.Names;
import java.util.List;

/** Finds the objects of one cluster at the API server. */
public final class ClusterObjects {
    private final KubernetesClient client;
    private final Names names;

    public ClusterObjects(KubernetesClient client, Names names) {
        this.client = client;
        this.names = names;
    }

    public static ClusterObjects of(KubernetesClient client, MetaStoreCluster cluster) {
        return new ClusterObjects(client, Names.of(cluster));
    }

    public Resource<StatefulSet> statefulSet() {
        return named(client.apps().statefulSets(), names.cluster());
    }

    public Resource<Pod> pod(int ordinal) {
        return named(client.pods(), names.pod(ordinal));
    }

    public Resource<PersistentVolumeClaim> claim(int ordinal) {
        return named(client.persistentVolumeClaims(), names.claim(ordinal));
    }

    public Resource<Job> job(String name) {
        return named(client.batch().v1().jobs(), name);
    }

    /** The members' pods. */
    public List<Pod> pods() {
        return ofMembers(client.pods());
    }

    /** The members' claims. */
    public List<PersistentVolumeClaim> claims() {
        return ofMembers(client.persistentVolumeClaims());
    }

    /** An object of any kind in the cluster's namespace. */
    public <T, R extends Resource<T>> R named(MixedOperation<T, ?, R> kind, String name) {
        return kind.inNamespace(names.namespace()).withName(name);
    }

    private <T extends HasMetadata> List<T> ofMembers(
            MixedOperation<T, ? extends KubernetesResourceList<T>, ?> kind) {
        return kind.inNamespace(names.namespace()).withLabels(names.selector()).list().getItems();
    }
}
