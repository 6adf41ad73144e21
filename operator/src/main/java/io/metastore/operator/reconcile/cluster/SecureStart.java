package io.metastore.operator.reconcile.cluster;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.metastore.operator.api.ClusterSpec;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.reconcile.ClusterObjects;
import jakarta.enterprise.context.ApplicationScoped;

/**
 * Carries out {@code spec.secureWhenCreated}. A chart that rendered {@code tls} and {@code auth}
 * would add them in an upgrade too, and lock out the clients of a running cluster: under {@code
 * helm template}, it cannot tell an upgrade from an installation. So it renders this field, and the
 * operator writes the two into the specification of a cluster that is new. Any thread.
 */
@ApplicationScoped
public class SecureStart {
    /** Merging an empty object leaves one that exists as it is. */
    private static final String PATCH =
            "{\"metadata\":{\"resourceVersion\":\"%s\"},\"spec\":{\"tls\":{},\"auth\":{}}}";

    private final KubernetesClient client;

    SecureStart(KubernetesClient client) {
        this.client = client;
    }

    /** Returns whether it has changed the specification, which makes the given one outdated. */
    boolean complete(MetaStoreCluster cluster) {
        ClusterSpec spec = cluster.getSpec();
        if (!Boolean.TRUE.equals(spec.secureWhenCreated())
                || spec.auth() != null
                || cluster.wasObserved()
                || continuesWithoutUsers(cluster)) {
            return false;
        }
        String version = cluster.getMetadata().getResourceVersion();
        client.resource(cluster).patch(KubernetesSteps.MERGE, PATCH.formatted(version));
        return true;
    }

    /**
     * A resource that is created again continues with the claims of the earlier one. With TLS,
     * members that have stored each other's plain URLs would not meet.
     */
    private boolean continuesWithoutUsers(MetaStoreCluster cluster) {
        return OldClaims.continueWithoutUsers(cluster, ClusterObjects.of(client, cluster).claims());
    }
}
