package io.metastore.operator.reconcile.cluster;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.metastore.operator.api.MetaStoreCluster;
import java.util.Collection;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;

/**
 * What the data and the volumes allow the specification to ask for.
 *
 * @param memoryObstacle why the specified memory is too little
 * @param largestClaim the largest size that a claim has been granted
 */
record Sizes(Optional<String> memoryObstacle, Optional<String> largestClaim) {
    static Sizes of(
            MetaStoreCluster cluster,
            Optional<StatefulSet> set,
            Collection<PersistentVolumeClaim> claims) {
        return new Sizes(
                set.flatMap(
                        present ->
                                MemoryFit.obstacle(
                                        cluster, present.getSpec().getTemplate().getSpec())),
                claims.stream()
                        .map(Sizes::granted)
                        .max(Comparator.comparing(Quantity::getAmountInBytes))
                        .map(Quantity::toString));
    }

    /** The request of a claim, or the size of its volume while that has not grown to it. */
    static Quantity granted(PersistentVolumeClaim claim) {
        Quantity asked =
                Objects.requireNonNull(claim.getSpec().getResources().getRequests().get("storage"));
        return Optional.ofNullable(claim.getStatus())
                .map(status -> status.getCapacity().get("storage"))
                .filter(capacity -> capacity.compareTo(asked) < 0)
                .orElse(asked);
    }
}
