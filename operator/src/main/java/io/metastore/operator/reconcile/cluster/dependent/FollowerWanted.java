package io.metastore.operator.reconcile.cluster.dependent;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.dependent.DependentResource;
import io.javaoperatorsdk.operator.processing.dependent.workflow.Condition;
import io.metastore.operator.api.ClusterStatus;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.api.Mode;
import io.metastore.operator.api.StandbyStatus;
import java.util.Optional;

/** Whether the cluster has a follower. A primary has none, whatever its specification says. */
public final class FollowerWanted implements Condition<HasMetadata, MetaStoreCluster> {
    @Override
    public boolean isMet(
            DependentResource<HasMetadata, MetaStoreCluster> dependent,
            MetaStoreCluster cluster,
            Context<MetaStoreCluster> context) {
        return cluster.getSpec().standby() != null
                && Optional.ofNullable(cluster.getStatus())
                        .map(ClusterStatus::standby)
                        .map(StandbyStatus::mode)
                        .filter(mode -> mode != Mode.Primary)
                        .isPresent();
    }
}
