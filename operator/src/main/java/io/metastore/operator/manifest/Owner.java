package io.metastore.operator.manifest;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.metastore.operator.api.MetaStoreCluster;
import java.util.Optional;

/** Owner references. Kubernetes deletes an object together with its owner. */
final class Owner {
    private Owner() {}

    static ObjectMeta metadata(MetaStoreCluster cluster, String name) {
        return new ObjectMetaBuilder()
                .withName(name)
                .withNamespace(cluster.getMetadata().getNamespace())
                .withLabels(Names.of(cluster).labels())
                .withOwnerReferences(standsFor(cluster).orElseGet(() -> reference(cluster)))
                .build();
    }

    /** See {@link StandIns}. */
    private static Optional<OwnerReference> standsFor(MetaStoreCluster cluster) {
        return cluster.getMetadata().getOwnerReferences().stream()
                .filter(owner -> owner.getUid().equals(cluster.getMetadata().getUid()))
                .findFirst();
    }

    static OwnerReference reference(HasMetadata owner) {
        return new OwnerReferenceBuilder()
                .withApiVersion(owner.getApiVersion())
                .withKind(owner.getKind())
                .withName(owner.getMetadata().getName())
                .withUid(owner.getMetadata().getUid())
                .withController(true)
                .withBlockOwnerDeletion(true)
                .build();
    }
}
