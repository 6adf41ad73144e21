package io.metastore.node.limits;

import static io.metastore.settings.OwnFlags.MAX_LEASES;
import static io.metastore.settings.OwnFlags.MAX_LOCK_WAITERS;

import io.metastore.api.tenant.TenantLimits;
import io.metastore.command.TenantRecord;
import io.metastore.node.access.RateLimiter;
import io.metastore.node.alarms.Alarms;
import io.metastore.node.disk.DiskSpace;
import io.metastore.node.replication.Proposer;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.runtime.NodeExecutors;
import io.metastore.node.runtime.TaskScheduler;
import io.metastore.node.state.Stores;
import io.metastore.sharing.Budget;
import io.metastore.sharing.HeapUse;
import io.metastore.sharing.SharedCache;
import io.metastore.watch.WatchQuota;
import io.metastore.watch.WatchTime;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * What one tenant gets of a member: its quota, rates, threads and memory, and its way into the log.
 * Services take these from here, and so need not know that "default" has only the {@link
 * MemberLimits}. Any thread.
 */
public final class TenantShare {
    private static final int IMPORT_BYTES_MIN = 64 << 10;

    private final MemberLimits member;
    private final Supplier<TenantRecord> record;
    private final boolean hasOwnLimits;

    /** It may take one of so many parts of what all tenants share. */
    private final int shares;

    private final TenantCounts counts;
    private final WriteTimeLimiter writeTime;
    private final NodeExecutors threads;
    private final RateLimiter rateLimiter;
    private final WatchTime watchTime;
    private final MessageMemory messages;
    private final Alarms alarms;
    private final Quota quota;
    private final Admission admission;
    private final Proposer proposer;
    private final SharedCache.Share cache;

    /**
     * @param record tells the tenant's present limits
     */
    public TenantShare(
            MemberLimits member,
            Stores stores,
            Supplier<TenantRecord> record,
            NodeEnvironment environment) {
        this.member = member;
        this.record = record;
        cache = member.cache().newShare();
        MemberLimits.Log log = member.log;
        TaskScheduler timer = environment.timer();
        long timeoutMillis = member.settings.proposals().timeoutMillis();
        hasOwnLimits = !stores.state().isDefault();
        counts = new TenantCounts(timer.nanoTime());
        LongSupplier percent = () -> record.get().getLimits().getScanPercent();
        writeTime = new WriteTimeLimiter(percent, timeoutMillis, timer, counts);
        var users =
                new UserLimits(
                        stores,
                        member.tenants,
                        HeapUse.USERS.shareBytes(member.heapBytes),
                        member.settings.bcryptCost());
        Proposer queue;
        if (hasOwnLimits) {
            var ownThreads = new TenantThreads(environment, percent, counts);
            shares = Budget.SHARES;
            threads = ownThreads;
            rateLimiter =
                    new TenantRateLimiter(
                            () -> record.get().getLimits(),
                            stores.engine(),
                            counts,
                            ownThreads,
                            environment);
            watchTime = new ChargedWatchTime(ownThreads, writeTime, environment.nanoTime());
            messages = member.messages().part(shares);
            queue = new TenantProposer(log.proposals(), record, stores, writeTime, users, counts);
            alarms = new Alarms(stores.alarms(), queue, timer, member.settings.memberId());
            quota =
                    new Quota(
                            new TenantSpace(stores, member),
                            stores,
                            alarms,
                            log.reads(),
                            timer,
                            timeoutMillis);
        } else {
            shares = 1;
            threads = environment.executors();
            rateLimiter = RateLimiter.NONE;
            watchTime = WatchTime.FREE;
            messages = member.messages();
            queue = log.proposals();
            alarms = member.alarms();
            quota = member.quota();
        }
        admission = new Admission(stores, quota, member.quota(), log.disk(), log.leaderDisk());
        proposer = new QuotaProposer(queue, stores, admission, users, member);
    }

    /** Where it keeps tokens, checked passwords and the counts of lists. */
    public SharedCache.Share cache() {
        return cache;
    }

    /** Its record has other limits. What it owed under the former ones is forgotten. */
    public void limitsChanged() {
        rateLimiter.limitsChanged();
        writeTime.forgive();
    }

    /** Charges the time that some of its commands have taken the apply thread. */
    public void chargeApplied(long nanos, int commands) {
        if (hasOwnLimits) {
            writeTime.applied(nanos, commands);
        }
    }

    /** Creates its part of the member's watchers. To be called once, like the next two. */
    public WatchQuota newWatchQuota() {
        return new WatchQuota(
                member.watchers.part(shares, () -> ownLimit(TenantLimits::getWatchers)),
                member.watchedKeys.part(shares, () -> Long.MAX_VALUE));
    }

    public Budget newWatchMemory() {
        return member.watchMemory.part(shares, () -> Long.MAX_VALUE);
    }

    public Budget newIndexMemory() {
        return member.indexMemory.part(shares, () -> ownLimit(TenantLimits::getQuotaBytes));
    }

    public UndoLimits newUndoLimits(Path directory) {
        DiskSpace disk = member.log.disk();
        return new UndoLimits(
                member.undoJobs.part(shares, () -> Long.MAX_VALUE),
                member.undoMemory.part(shares, () -> Long.MAX_VALUE),
                member.undoDisk.part(shares, () -> Long.MAX_VALUE),
                // A plan must not be what stops the writes.
                () -> disk.freeBytes() > 2 * disk.reserveBytes(),
                directory);
    }

    public int lockWaitersMax() {
        return Math.max(1, member.values().get(MAX_LOCK_WAITERS) / shares);
    }

    /** 0 for no limit. */
    public int leasesMax() {
        return hasOwnLimits
                ? (int) ownLimit(TenantLimits::getLeases)
                : member.values().get(MAX_LEASES);
    }

    /** The largest part of a copy: what its rate allows in a second. */
    public int importBytesMax() {
        long perSecond =
                ownLimit(own -> TenantRateLimiter.IMPORT_FACTOR * own.getWriteBytesPerSecond());
        return (int)
                Math.min(
                        member.settings.proposals().requestBytesMax(),
                        Math.max(IMPORT_BYTES_MIN, perSecond));
    }

    private long ownLimit(ToLongFunction<TenantLimits> limit) {
        return hasOwnLimits ? limit.applyAsLong(record.get().getLimits()) : Long.MAX_VALUE;
    }

    /** They stay at 0 in "default". */
    public TenantCounts counts() {
        return counts;
    }

    public NodeExecutors threads() {
        return threads;
    }

    public RateLimiter rateLimiter() {
        return rateLimiter;
    }

    public WatchTime watchTime() {
        return watchTime;
    }

    public MessageMemory messages() {
        return messages;
    }

    public Alarms alarms() {
        return alarms;
    }

    public Quota quota() {
        return quota;
    }

    public Admission admission() {
        return admission;
    }

    /** Takes its commands into the log, within its limits. */
    public Proposer proposer() {
        return proposer;
    }
}
