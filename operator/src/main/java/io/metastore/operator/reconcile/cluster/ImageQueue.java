package io.metastore.operator.reconcile.cluster;

import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.reconcile.Conditions;
import io.metastore.operator.reconcile.TooOld;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Gives a new default image to one cluster at a time. The order is that of the names, so
 * reconciliations need no lock, and a new operator no memory.
 *
 * @param clusters all that the operator manages
 */
record ImageQueue(Supplier<Stream<MetaStoreCluster>> clusters) {
    /**
     * The namespace and name of the first cluster that has to be ready with the image before this
     * one gets it.
     */
    Optional<String> ahead(MetaStoreCluster cluster, String image) {
        if (!followsDefault(cluster)) {
            return Optional.empty();
        }
        return clusters.get()
                .filter(
                        other ->
                                followsDefault(other)
                                        && !other.getSpec().isPaused()
                                        && TooOld.recorded(other).isEmpty()
                                        && !other.isMarkedForDeletion())
                .filter(other -> !isReadyWith(other, image))
                .map(ImageQueue::name)
                .filter(other -> other.compareTo(name(cluster)) < 0)
                .min(Comparator.naturalOrder());
    }

    private static boolean followsDefault(MetaStoreCluster cluster) {
        return cluster.getSpec().image() == null && cluster.getSpec().version() == null;
    }

    private static boolean isReadyWith(MetaStoreCluster cluster, String image) {
        return Conditions.last(cluster, Conditions.READY)
                        .filter(ready -> ready.getStatus().equals("True"))
                        .isPresent()
                && image.equals(cluster.getStatus().image());
    }

    private static String name(MetaStoreCluster cluster) {
        return cluster.getMetadata().getNamespace() + "/" + cluster.getMetadata().getName();
    }
}
