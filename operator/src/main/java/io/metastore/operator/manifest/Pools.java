package io.metastore.operator.manifest;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.api.MetaStorePool;

/**
 * The objects of a pool. The pool owns none of them: Kubernetes would delete them with it, whatever
 * tenants they have.
 */
public final class Pools {
    /** The component of the secret with the authority. */
    public static final String AUTHORITY = "pool-authority";

    private Pools() {}

    static ObjectMeta metadata(String namespace, String name, String component) {
        return new ObjectMetaBuilder()
                .withName(name)
                .withNamespace(namespace)
                .addToLabels(Names.MANAGED_BY_LABEL, Names.MANAGER)
                .addToLabels(Names.COMPONENT_LABEL, component)
                .build();
    }

    /** The secret with the authority of all clusters of a pool. */
    public static ObjectMeta authority(String namespace, String pool) {
        return metadata(namespace, pool + ".pool-ca", AUTHORITY);
    }

    /** Has the template as it was written, so that the API server checks each field. */
    public static GenericKubernetesResource cluster(MetaStorePool pool, String name) {
        ObjectNode template = pool.getSpec().template();
        ObjectNode spec =
                template == null ? JsonNodeFactory.instance.objectNode() : template.deepCopy();
        spec.put("pool", pool.getMetadata().getName());
        spec.putIfAbsent("tls", spec.objectNode());
        spec.putIfAbsent("auth", spec.objectNode());
        var cluster = new GenericKubernetesResource();
        cluster.setApiVersion(HasMetadata.getApiVersion(MetaStoreCluster.class));
        cluster.setKind(HasMetadata.getKind(MetaStoreCluster.class));
        cluster.setMetadata(metadata(pool.getMetadata().getNamespace(), name, "pool-cluster"));
        cluster.setAdditionalProperty("spec", spec);
        return cluster;
    }
}
