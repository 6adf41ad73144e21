package io.metastore.node.admission;

import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.level.Level;
import io.metastore.metrics.Meters;
import io.metastore.node.disk.DiskSpace;
import io.metastore.node.disk.LeaderDiskStatus;
import io.metastore.node.runtime.TaskScheduler;
import io.metastore.node.state.Stores;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Protects the member from running out of space: keeps an eye on the size of its state, and rejects
 * writes that do not fit. Any thread.
 */
public final class SpaceGuards {
    /** How often the size of the state is refreshed while little is applied. */
    static final long SIZE_TICK_MILLIS = 100;

    private final Stores stores;
    private final Alarms alarms;
    private final DiskSpace disk;
    private final StoreSize storeSize;
    private final Quota quota;
    private final Admission admission;
    private @Nullable Ledger ledger;

    public SpaceGuards(
            SpaceLimits limits,
            Stores stores,
            Alarms alarms,
            DiskSpace disk,
            LeaderDiskStatus leaderDisk) {
        this.stores = stores;
        this.alarms = alarms;
        this.disk = disk;
        storeSize = new StoreSize(stores.engine());
        quota = new Quota(limits.quotaBytes(), storeSize, alarms);
        admission = new Admission(quota, disk, leaderDisk);
    }

    /** The guards of another tenant. Its size is always known, so they need not be started. */
    public SpaceGuards(SpaceGuards cluster, long quotaBytes, Stores stores, Alarms alarms) {
        this.stores = stores;
        this.alarms = alarms;
        disk = cluster.disk;
        storeSize = cluster.storeSize;
        quota = new Quota(quotaBytes, stores.engine()::sizeBytes, alarms);
        admission = cluster.admission.ofTenant(quota);
    }

    /**
     * Lets the quota of the cluster count the tenants as their own quotas do.
     *
     * @param tenantsBytes their sum
     */
    public void includeTenants(LongSupplier tenantsBytes) {
        BooleanSupplier shared =
                () ->
                        stores.level().isAtLeast(Level.LEDGER)
                                && stores.tenants().register().isUsed();
        ledger = new Ledger(stores.engine(), shared, tenantsBytes);
        quota.include(ledger);
    }

    /** What "default" takes of the quota of the cluster, which tenants cannot be promised. */
    public long defaultBytes() {
        return Ledger.defaultBytes(stores.engine());
    }

    /** What writes may still add. Slow for the cluster. */
    public long roomBytes() {
        if (stores.state().isDefault()) {
            storeSize.refresh();
        }
        return quota.roomBytes();
    }

    public void measure(Meters meters) {
        meters.gauge(
                "etcd_server_quota_backend_bytes",
                "The quota of the store; negative for no limit.",
                this::quotaBytes);
        // An alarm has a meter from the first time that it is raised.
        Set<AlarmMember> known = ConcurrentHashMap.newKeySet();
        alarms.onChange(
                raised ->
                        raised.stream()
                                .filter(known::add)
                                .forEach(alarm -> measure(meters, alarm)));
    }

    private void measure(Meters meters, AlarmMember alarm) {
        meters.flag(
                "etcd_debugging_server_alarms",
                "Whether an alarm is raised.",
                () -> alarms.raised().contains(alarm),
                "server_id",
                Long.toHexString(alarm.getMemberID()),
                "alarm_type",
                alarm.getAlarm().name());
    }

    /** Refreshes sizes periodically, so that no request has to wait for that. */
    public void start(TaskScheduler background) {
        background.every(
                SIZE_TICK_MILLIS,
                () -> {
                    storeSize.refresh();
                    if (ledger != null) {
                        ledger.expire();
                    }
                });
        if (stores.storage().writesWholeState()) {
            // The state is on the heap, which must not fill up, regardless of which member proposed
            // the writes.
            background.every(SIZE_TICK_MILLIS, quota::check);
        }
    }

    /** Counts an applied entry. Apply thread. */
    public void applied(int entryBytes) {
        storeSize.applied(entryBytes);
    }

    /** Refreshes the size of the state after something has changed it. */
    public void refreshStateSize() {
        storeSize.refresh();
    }

    public Admission admission() {
        return admission;
    }

    public Alarms alarms() {
        return alarms;
    }

    /** The disk that holds the data directory. */
    public DiskSpace disk() {
        return disk;
    }

    /** The quota of the state; negative if there is none. */
    public long quotaBytes() {
        return quota.bytesMax();
    }

    public void setQuotaBytes(long bytes) {
        quota.setBytesMax(bytes);
    }

    public long stateBytes() {
        return stores.engine().sizeBytes();
    }

    public long stateBytesInUse() {
        return stores.engine().sizeInUseBytes();
    }
}
