package io.metastore.node.limits;

import io.metastore.api.EtcdError;
import io.metastore.command.TenantRecord;
import io.metastore.node.disk.DiskSpace;
import io.metastore.node.disk.LeaderDiskStatus;
import io.metastore.node.state.Stores;
import io.metastore.tenant.TenantRules;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Decides whether there is space for a write of one tenant: on the disks of the voters, in its
 * quota and in the cluster's. Any thread.
 */
public final class Admission {
    /** A restore leaves one part in so many of the cluster's quota to the other tenants. */
    private static final int RESERVE_FRACTION = 16;

    /** What a row of an import takes at most, as a multiple of its bytes, unless it is tiny. */
    private static final int IMPORT_GROWTH_MAX = 6;

    private final Stores stores;
    private final Quota quota;
    private final Quota clusterQuota;
    private final DiskSpace disk;
    private final LeaderDiskStatus leaderDisk;

    Admission(
            Stores stores,
            Quota quota,
            Quota clusterQuota,
            DiskSpace disk,
            LeaderDiskStatus leaderDisk) {
        this.stores = stores;
        this.quota = quota;
        this.clusterQuota = clusterQuota;
        this.disk = disk;
        this.leaderDisk = leaderDisk;
    }

    /**
     * Checks a write before it is proposed.
     *
     * @param costBytes what it may add to the state; 0 if it adds nothing
     * @return is complete on return if the write fits now. Otherwise it completes on the executor,
     *     and may fail with NO_SPACE
     */
    public CompletionStage<Void> admit(long costBytes, Executor executor) {
        return admit(costBytes, costBytes, executor);
    }

    /**
     * The same for a part of an import. That has many whole versions, which may shrink to deltas. A
     * copy must not need more room than its source, so the part is admitted unless the store is
     * full.
     */
    public CompletionStage<Void> admitImport(long partBytes, Executor executor) {
        return admit(partBytes, stores.engine().deltas().areEnabled() ? 0 : partBytes, executor);
    }

    private CompletionStage<Void> admit(long costBytes, long quotaCostBytes, Executor executor) {
        if (isTooFull(disk.clusterLevel(), costBytes) || isTooFull(leaderDisk.level(), costBytes)) {
            return CompletableFuture.failedFuture(EtcdError.NO_SPACE.exception());
        }
        if (costBytes == 0) {
            return CompletableFuture.completedFuture(null);
        }
        if (isCopyWithoutRoom(costBytes)) {
            return CompletableFuture.failedFuture(EtcdError.NO_SPACE.exception());
        }
        // The cost counts once: the cluster has promised the tenant the room of its quota.
        return quota.admit(quotaCostBytes, executor)
                .thenCompose(fits -> clusterQuota.admit(0, executor));
    }

    private static boolean isTooFull(DiskSpace.Level level, long costBytes) {
        return level == DiskSpace.Level.EXHAUSTED
                || (level == DiskSpace.Level.LOW && costBytes > 0);
    }

    /** The copy of a restore has not been promised any room. It stops early, without an alarm. */
    private boolean isCopyWithoutRoom(long costBytes) {
        TenantRecord tenant = stores.record();
        return tenant != null
                && TenantRules.isCopy(tenant)
                && clusterQuota.roomBytes()
                        <= clusterQuota.limitBytes() / RESERVE_FRACTION
                                + IMPORT_GROWTH_MAX * costBytes;
    }
}
