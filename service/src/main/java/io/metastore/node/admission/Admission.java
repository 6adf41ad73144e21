package io.metastore.node.admission;

import io.metastore.api.EtcdError;
import io.metastore.node.disk.DiskSpace;
import io.metastore.node.disk.DiskSpace.Level;
import io.metastore.node.disk.LeaderDiskStatus;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Rejects writes for which there is no space: on the disks of the voters or in the quota of the
 * state. Any thread.
 */
public final class Admission {
    private final Quota quota;

    /** The same as the other, except in a tenant besides "default". */
    private final Quota clusterQuota;

    private final DiskSpace disk;
    private final LeaderDiskStatus leaderDisk;

    Admission(Quota quota, DiskSpace disk, LeaderDiskStatus leaderDisk) {
        this(quota, quota, disk, leaderDisk);
    }

    Admission ofTenant(Quota own) {
        return new Admission(own, quota, disk, leaderDisk);
    }

    private Admission(
            Quota quota, Quota clusterQuota, DiskSpace disk, LeaderDiskStatus leaderDisk) {
        this.quota = quota;
        this.clusterQuota = clusterQuota;
        this.disk = disk;
        this.leaderDisk = leaderDisk;
    }

    /**
     * Checks a write before it is proposed.
     *
     * @param costBytes what it may add to the state; 0 if it adds nothing
     * @param executor where a rejected write fails, if that takes time
     * @return is complete on return if the write may continue; fails with NO_SPACE otherwise
     */
    public CompletionStage<Void> admit(long costBytes, Executor executor) {
        if (isTooFull(disk.clusterLevel(), costBytes) || isTooFull(leaderDisk.level(), costBytes)) {
            return CompletableFuture.failedFuture(EtcdError.NO_SPACE.exception());
        }
        if (!quota.fits(costBytes)) {
            return quota.reject(executor);
        }
        return clusterQuota.equals(quota) || clusterQuota.fitsInTenant(costBytes)
                ? CompletableFuture.completedFuture(null)
                : clusterQuota.reject(executor);
    }

    private static boolean isTooFull(Level level, long costBytes) {
        return level == Level.EXHAUSTED || (level == Level.LOW && costBytes > 0);
    }
}
