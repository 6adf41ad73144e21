package io.metastore.operator.reconcile.cluster.dependent;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.dependent.DependentResource;
import io.javaoperatorsdk.operator.processing.dependent.workflow.Condition;
import io.metastore.operator.api.ClusterStatus;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.manifest.BackupAgents;

/**
 * Whether the cluster has an agent. If not, it is removed. The agent waits for the first member,
 * because until then a restore may be reading the files that the agent's retention deletes. A
 * standby has none, because the agent needs linearizable reads.
 */
public final class BackupAgentWanted implements Condition<HasMetadata, MetaStoreCluster> {
    @Override
    public boolean isMet(
            DependentResource<HasMetadata, MetaStoreCluster> dependent,
            MetaStoreCluster cluster,
            Context<MetaStoreCluster> context) {
        ClusterStatus status = cluster.getStatus();
        return BackupAgents.location(cluster).isPresent()
                && status != null
                && status.clusterId() != null
                && status.takesWrites();
    }
}
