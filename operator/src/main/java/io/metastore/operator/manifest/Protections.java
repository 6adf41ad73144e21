package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.metastore.operator.api.MetaStoreCluster;
import java.util.ArrayList;
import java.util.List;

/** Objects that protect a cluster from disruption and unwanted connections. */
public final class Protections {
    private Protections() {}

    /**
     * Allows one member at a time to be evicted. Members that are not ready can always be evicted.
     */
    public static PodDisruptionBudget disruptionBudget(MetaStoreCluster cluster) {
        Names names = Names.of(cluster);
        return new PodDisruptionBudgetBuilder()
                .withMetadata(Owner.metadata(cluster, names.cluster()))
                .withNewSpec()
                .withNewMaxUnavailable(1)
                .withUnhealthyPodEvictionPolicy("AlwaysAllow")
                .withNewSelector()
                .withMatchLabels(names.selector())
                .endSelector()
                .endSpec()
                .build();
    }

    /**
     * Allows only members to connect to the peer port. The ports for clients and metrics are open
     * unless the clients are listed.
     */
    public static NetworkPolicy networkPolicy(MetaStoreCluster cluster, String operatorNamespace) {
        Names names = Names.of(cluster);
        return new NetworkPolicyBuilder()
                .withMetadata(Owner.metadata(cluster, names.cluster()))
                .withNewSpec()
                .withNewPodSelector()
                .withMatchLabels(names.selector())
                .endPodSelector()
                .withPolicyTypes("Ingress")
                .addNewIngress()
                .addNewFrom()
                .withNewPodSelector()
                .withMatchLabels(names.selector())
                .endPodSelector()
                .endFrom()
                .addNewPort()
                .withProtocol("TCP")
                .withNewPort(Ports.PEER)
                .endPort()
                .endIngress()
                .addNewIngress()
                .withFrom(clients(cluster, operatorNamespace))
                .addNewPort()
                .withProtocol("TCP")
                .withNewPort(Ports.CLIENT)
                .endPort()
                .addNewPort()
                .withProtocol("TCP")
                .withNewPort(Ports.METRICS)
                .endPort()
                .endIngress()
                .endSpec()
                .build();
    }

    /** An empty list admits everybody. */
    private static List<NetworkPolicyPeer> clients(
            MetaStoreCluster cluster, String operatorNamespace) {
        List<NetworkPolicyPeer> listed = cluster.getSpec().clientsOrDefault().from();
        if (listed == null) {
            return List.of();
        }
        List<NetworkPolicyPeer> all = new ArrayList<>(listed);
        // The jobs of moves and the followers of standbys belong to other clusters.
        all.add(pods(cluster.getMetadata().getNamespace(), Names.MANAGED_BY_LABEL));
        all.add(pods(operatorNamespace, Names.NAME_LABEL));
        return all;
    }

    /** The pods of a namespace that have the operator's name in a label. */
    private static NetworkPolicyPeer pods(String namespace, String label) {
        return new NetworkPolicyPeerBuilder()
                .withNewNamespaceSelector()
                .addToMatchLabels("kubernetes.io/metadata.name", namespace)
                .endNamespaceSelector()
                .withNewPodSelector()
                .addToMatchLabels(label, Names.MANAGER)
                .endPodSelector()
                .build();
    }
}
