package io.metastore.operator.reconcile.cluster;

import io.metastore.operator.api.MetaStoreCluster;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers when something was last compared with its specification, so that this does not happen
 * with each observation. Any thread.
 */
final class Looks {
    private record Look(long generation, Instant time) {}

    private final Duration pause;
    private final Clock clock;

    /** The last successful look at each cluster, by its UID. */
    private final Map<String, Look> last = new ConcurrentHashMap<>();

    /**
     * @param pause time between two looks at the same specification
     */
    Looks(Duration pause, Clock clock) {
        this.pause = pause;
        this.clock = clock;
    }

    /** Whether the specification is new, or the last look was too long ago. */
    boolean areDue(MetaStoreCluster cluster) {
        Look look = last.get(cluster.getMetadata().getUid());
        return look == null
                || look.generation() != cluster.getMetadata().getGeneration()
                || !clock.instant().isBefore(look.time().plus(pause));
    }

    /** Everything is as specified now. */
    void succeeded(MetaStoreCluster cluster) {
        var metadata = cluster.getMetadata();
        last.put(metadata.getUid(), new Look(metadata.getGeneration(), clock.instant()));
    }
}
