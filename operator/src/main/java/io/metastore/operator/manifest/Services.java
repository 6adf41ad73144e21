package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.api.MetaStoreTenant;
import java.util.Map;

/** The services of a cluster. */
public final class Services {
    private static final String NO_ADDRESS = "None";

    private Services() {}

    /**
     * DNS names for members, published before the members are ready, because they must reach each
     * other to become ready.
     */
    public static Service peers(MetaStoreCluster cluster) {
        Names names = Names.of(cluster);
        return new ServiceBuilder()
                .withMetadata(Owner.metadata(cluster, names.peerService()))
                .withNewSpec()
                .withClusterIP(NO_ADDRESS)
                .withPublishNotReadyAddresses(true)
                .withSelector(names.selector())
                .withPorts(port("peer", Ports.PEER), port("client", Ports.CLIENT))
                .endSpec()
                .build();
    }

    /** One address for clients, which leads to all members that are ready. */
    public static Service clients(MetaStoreCluster cluster) {
        Names names = Names.of(cluster);
        return new ServiceBuilder()
                .withMetadata(Owner.metadata(cluster, names.clientService()))
                .withNewSpec()
                .withType("ClusterIP")
                .withSelector(names.selector())
                .withTrafficDistribution(cluster.getSpec().clientsOrDefault().trafficDistribution())
                .withPorts(port("client", Ports.CLIENT))
                .endSpec()
                .build();
    }

    /**
     * The address of a tenant in a pool, which leads to one cluster. It has no owner, because it
     * outlives that cluster, and the tenant may be in another namespace.
     */
    public static Service tenant(MetaStoreTenant tenant, String cluster) {
        TenantAddress address = TenantAddress.inPool(tenant);
        return new ServiceBuilder()
                .withMetadata(Pools.metadata(address.namespace(), address.service(), "tenant"))
                .editMetadata()
                .addToAnnotations("metastore.io/tenant", tenant.nameInCluster())
                .endMetadata()
                .withNewSpec()
                .withType("ClusterIP")
                .withSelector(new Names(address.namespace(), cluster, true).selector())
                .withPorts(port("client", Ports.CLIENT))
                .endSpec()
                .build();
    }

    /** Addresses of the individual members, for collecting metrics. */
    public static Service metrics(MetaStoreCluster cluster) {
        Names names = Names.of(cluster);
        return metrics(cluster, names.metricsService(), names.selector());
    }

    /** The address of the agent of the continuous backup, for collecting metrics. */
    public static Service backupAgent(MetaStoreCluster cluster) {
        return metrics(cluster, Names.of(cluster).backupAgent(), BackupAgents.selector(cluster));
    }

    /** The address of the follower of a standby, for collecting metrics. */
    public static Service follower(MetaStoreCluster cluster) {
        return metrics(cluster, Names.of(cluster).follower(), Standbys.selector(cluster));
    }

    private static Service metrics(
            MetaStoreCluster cluster, String name, Map<String, String> pods) {
        Service service =
                new ServiceBuilder()
                        .withMetadata(Owner.metadata(cluster, name))
                        .withNewSpec()
                        .withClusterIP(NO_ADDRESS)
                        .withPublishNotReadyAddresses(true)
                        .withSelector(pods)
                        .withPorts(port("metrics", Ports.METRICS))
                        .endSpec()
                        .build();
        service.getMetadata().getLabels().put(Names.COMPONENT_LABEL, "metrics");
        return service;
    }

    private static ServicePort port(String name, int number) {
        return new ServicePortBuilder()
                .withName(name)
                .withProtocol("TCP")
                .withPort(number)
                .withNewTargetPort(name)
                .build();
    }
}
