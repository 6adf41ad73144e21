package io.metastore.operator.reconcile.cluster;

import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.plan.ObservedState;
import io.metastore.operator.plan.Restore;
import io.metastore.operator.reconcile.Conditions;
import io.metastore.operator.reconcile.Finding;
import java.util.Optional;

/** Reports a new cluster that starts from existing volumes instead of its {@code spec.restore}. */
final class IgnoredRestore {
    private static final String CONDITION = "Restored";

    private IgnoredRestore() {}

    /** This shows only before the first start, so the condition is kept afterwards. */
    static Optional<Finding> finding(MetaStoreCluster cluster, ObservedState state) {
        if (state.restore().stage() != Restore.Stage.Due) {
            return Optional.empty();
        }
        boolean isNew =
                state.fleet().isEmpty()
                        && (cluster.getStatus() == null || cluster.getStatus().clusterId() == null);
        boolean hasData =
                state.volumes().stream()
                        .anyMatch(volume -> volume.memberId().isPresent() && !volume.terminating());
        String text =
                "spec.restore was ignored, because claims of this name have data, with which the"
                        + " cluster continues. To restore the backup, create a cluster of another name";
        return isNew && hasData
                ? Optional.of(Finding.fails(CONDITION, "ExistingVolumes", text))
                : Conditions.last(cluster, CONDITION).map(Finding::unchanged);
    }
}
