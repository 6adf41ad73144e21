package io.metastore.operator.reconcile.cluster.dependent;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.CRUDKubernetesDependentResource;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.KubernetesDependent;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.manifest.BackupAgents;
import io.metastore.operator.manifest.Images;
import io.metastore.operator.manifest.Names;

/** The agent of the continuous backup. */
@KubernetesDependent(informer = @Informer(labelSelector = Managed.SELECTOR))
public final class BackupAgent
        extends CRUDKubernetesDependentResource<Deployment, MetaStoreCluster> {
    private final Images images;

    BackupAgent(Images images) {
        this.images = images;
    }

    @Override
    protected Deployment desired(MetaStoreCluster cluster, Context<MetaStoreCluster> context) {
        // The specified image may have been rejected.
        return BackupAgents.deployment(cluster, images.pinnedTo(cluster.getStatus().image()));
    }

    /** A deployment that is to be removed has no desired state to take the name from. */
    @Override
    protected ResourceID targetSecondaryResourceID(
            MetaStoreCluster cluster, Context<MetaStoreCluster> context) {
        Names names = Names.of(cluster);
        return new ResourceID(names.backupAgent(), names.namespace());
    }
}
