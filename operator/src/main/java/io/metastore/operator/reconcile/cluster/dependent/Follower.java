package io.metastore.operator.reconcile.cluster.dependent;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.CRUDKubernetesDependentResource;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.manifest.Images;
import io.metastore.operator.manifest.Names;
import io.metastore.operator.manifest.Standbys;

/** The follower of a standby. */
@KubernetesDependent(informer = @Informer(labelSelector = Managed.SELECTOR))
public final class Follower extends CRUDKubernetesDependentResource<Deployment, MetaStoreCluster> {
    private final Images images;

    Follower(Images images) {
        this.images = images;
    }

    @Override
    protected Deployment desired(MetaStoreCluster cluster, Context<MetaStoreCluster> context) {
        PrimarySecret secret = PrimarySecret.read(context.getClient(), cluster);
        Images pinned = images.pinnedTo(cluster.getStatus().image());
        // The specified image may have been rejected.
        return Standbys.follower(cluster, pinned, secret.entries(), secret.user());
    }

    /** A deployment that is to be removed has no desired state to take the name from. */
    @Override
    protected ResourceID targetSecondaryResourceID(
            MetaStoreCluster cluster, Context<MetaStoreCluster> context) {
        Names names = Names.of(cluster);
        return new ResourceID(names.follower(), names.namespace());
    }
}
