package io.metastore.operator.reconcile.dependent;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.api.StandbySpec;
import java.util.Optional;
import java.util.Set;

/** The secret with which the tools of a standby connect to its primary. */
public final class PrimarySecret {
    private PrimarySecret() {}

    /** The names of its entries. If it is missing, pods wait for it, and their events say so. */
    public static Set<String> entries(KubernetesClient client, MetaStoreCluster cluster) {
        return Optional.ofNullable(cluster.getSpec().standby())
                .map(StandbySpec::secretName)
                .map(
                        name ->
                                client.secrets()
                                        .inNamespace(cluster.getMetadata().getNamespace())
                                        .withName(name)
                                        .get())
                .map(secret -> secret.getData().keySet())
                .orElse(Set.of());
    }
}
