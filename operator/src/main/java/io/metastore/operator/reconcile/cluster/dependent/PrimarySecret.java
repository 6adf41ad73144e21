package io.metastore.operator.reconcile.cluster.dependent;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.api.StandbySpec;
import io.metastore.operator.manifest.TlsSecrets;
import io.metastore.operator.reconcile.ClusterObjects;
import java.util.Optional;
import java.util.Set;

/**
 * The secret with which the tools of a standby connect to its primary.
 *
 * @param entries the names of its entries
 * @param user empty if it names none
 */
public record PrimarySecret(Set<String> entries, String user) {
    /** If it is missing, pods wait for it, and their events say so. */
    public static PrimarySecret read(KubernetesClient client, MetaStoreCluster cluster) {
        return Optional.ofNullable(cluster.getSpec().standby())
                .map(StandbySpec::secretName)
                .map(name -> ClusterObjects.of(client, cluster).named(client.secrets(), name).get())
                .map(PrimarySecret::of)
                .orElse(new PrimarySecret(Set.of(), ""));
    }

    private static PrimarySecret of(Secret secret) {
        // A password may follow the name.
        String user = TlsSecrets.text(secret, "username").split(":", -1)[0];
        return new PrimarySecret(secret.getData().keySet(), user);
    }
}
