package io.metastore.operator.manifest;

import io.metastore.operator.api.BackupSchedule;
import io.metastore.operator.api.ClusterStatus;
import io.metastore.operator.api.ContinuousBackup;
import io.metastore.operator.api.MetaStoreCluster;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Chooses the secret with the key of a backup. A key in a cluster covers all its new backups. */
public final class BackupKeys {
    /** Whether an agent was seen to keep the continuous backup with a key. */
    public static final String CONDITION = "BackupEncrypted";

    private BackupKeys() {}

    /** For a snapshot that names no key of its own; null if the cluster has none. */
    static @Nullable String ofSnapshots(MetaStoreCluster cluster) {
        BackupSchedule backup = cluster.getSpec().backup();
        if (backup == null) {
            return null;
        }
        ContinuousBackup continuous = backup.continuous();
        return backup.keySecret() != null || continuous == null
                ? backup.keySecret()
                : continuous.keySecret();
    }

    /** Null if the continuous backup has no key. */
    static @Nullable String ofContinuous(MetaStoreCluster cluster) {
        BackupSchedule backup = Objects.requireNonNull(cluster.getSpec().backup());
        ContinuousBackup continuous = Objects.requireNonNull(backup.continuous());
        if (continuous.keySecret() != null) {
            return continuous.keySecret();
        }
        return continuous.wantsNoKey() || existsWithoutKey(cluster) ? null : backup.keySecret();
    }

    /**
     * Whether the agent gets {@code backup.keySecret} for a location that may exist without a key.
     * The status does not tell in a resource that is new, created again, or was a standby.
     */
    public static boolean mayBePlain(MetaStoreCluster cluster) {
        return Optional.ofNullable(cluster.getSpec().backup())
                        .map(BackupSchedule::continuous)
                        .filter(continuous -> continuous.keySecret() == null)
                        .isPresent()
                && ofContinuous(cluster) != null
                && !exists(cluster);
    }

    /** Whether the agent refuses to begin a backup. It goes on with one that exists. */
    public static boolean isUndecided(MetaStoreCluster cluster) {
        BackupSchedule backup = Objects.requireNonNull(cluster.getSpec().backup());
        return ofContinuous(cluster) == null
                && !Objects.requireNonNull(backup.continuous()).wantsNoKey()
                && !existsWithoutKey(cluster);
    }

    /**
     * A location cannot get a key later, so its agent would stop. Operators before 0.8.0 left no
     * condition, and did not give it {@code backup.keySecret}.
     */
    private static boolean existsWithoutKey(MetaStoreCluster cluster) {
        return exists(cluster)
                && cluster.lastCondition(CONDITION)
                        .filter(last -> last.getStatus().equals("True"))
                        .isEmpty();
    }

    private static boolean exists(MetaStoreCluster cluster) {
        return Optional.ofNullable(cluster.getStatus())
                .map(ClusterStatus::backup)
                .filter(known -> known.restorableUntil() != null)
                .map(known -> known.location())
                .equals(BackupAgents.location(cluster));
    }
}
