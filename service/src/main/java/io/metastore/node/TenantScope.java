package io.metastore.node;

import io.metastore.api.TenantNames;
import io.metastore.api.tenant.TenantLimits;
import io.metastore.command.TenantRecord;
import io.metastore.engine.TenantUsage;
import io.metastore.log.AuditLog;
import io.metastore.log.LogLine;
import io.metastore.node.access.AuditTrail;
import io.metastore.node.access.MemberGate;
import io.metastore.node.access.Pacing;
import io.metastore.node.admission.Alarms;
import io.metastore.node.admission.SpaceGuards;
import io.metastore.node.admission.SpaceLimits;
import io.metastore.node.kv.MessageMemory;
import io.metastore.node.limits.TenantCounts;
import io.metastore.node.limits.TenantPacing;
import io.metastore.node.limits.TenantProposer;
import io.metastore.node.limits.TenantThreads;
import io.metastore.node.limits.WriteTime;
import io.metastore.node.maintenance.AutoCompactionSettings;
import io.metastore.node.maintenance.BackupService;
import io.metastore.node.maintenance.CompactionSettings;
import io.metastore.node.membership.ClusterView;
import io.metastore.node.replication.Proposer;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.runtime.NodeEvents;
import io.metastore.node.state.StateSnapshots;
import io.metastore.node.state.Stores;
import io.metastore.node.traffic.Traffic;
import io.metastore.turns.Budget;
import io.metastore.verification.Inconsistency;
import io.metastore.watch.WatchTime;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * What one tenant has of the member: its threads, memory and limits, and its way into the log.
 * "default" has those of the member itself, and each other tenant a share of them. Any thread.
 */
final class TenantScope {
    final TenantCounts counts;
    final WriteTime time;
    final NodeEnvironment environment;
    final Proposer proposer;
    final Traffic traffic;
    final MemberGate gate;
    final MessageMemory messages;
    final WatchTime watchTime;
    final Pacing pacing;
    final AuditTrail trail;
    final CompactionSettings compaction;
    final BackupService backups;
    final Function<Alarms, SpaceGuards> guards;
    final IntSupplier leasesMax;

    /** It may take one of so many parts of what all tenants share. */
    final int shares;

    private final Node node;
    private volatile TenantRecord record;

    /** That of "default". Nothing charges its counts and its time. */
    TenantScope(Node node) {
        this.node = node;
        record = TenantRecord.getDefaultInstance();
        environment = node.environment;
        counts = new TenantCounts(0);
        time = new WriteTime(() -> 100, 0, environment.timer(), counts);
        proposer = node.proposals();
        traffic = node.traffic;
        ClusterView cluster = node.cluster();
        gate =
                new MemberGate(
                        node::isRecovering,
                        cluster::isRestrictedLearner,
                        cluster::isCorrupt,
                        node.stores.standby()::committed);
        messages = node.messages();
        watchTime = WatchTime.FREE;
        pacing = Pacing.NONE;
        trail = new AuditTrail(environment.events().auditLog(), environment.wallMillis());
        compaction = node.settings.compaction();
        backups = backups(node.stores, node.settings.values().count("max-concurrent-snapshots"));
        SpaceLimits space = node.settings.space();
        Replication log = node.replication;
        guards =
                alarms -> new SpaceGuards(space, node.stores, alarms, log.disk(), log.leaderDisk());
        leasesMax = node.settings.count("max-leases");
        shares = 1;
    }

    /**
     * @param permits the backups that all tenants besides "default" may still send
     */
    TenantScope(Node node, Stores stores, TenantRecord record, BackupService.Permits permits) {
        this.node = node;
        this.record = record;
        TenantScope whole = node.tenant().scope;
        NodeEnvironment shared = node.environment;
        counts = new TenantCounts(shared.nanoTime().getAsLong());
        LongSupplier percent = () -> limits().getScanPercent();
        var threads = new TenantThreads(shared, percent, counts);
        time =
                new WriteTime(
                        percent, node.settings.proposals().timeoutMillis(), shared.timer(), counts);
        environment =
                new NodeEnvironment(
                        threads,
                        shared.nanoTime(),
                        shared.wallMillis(),
                        shared.randomLongs(),
                        shared.meters(),
                        new Events(shared.events()));
        int cost = node.settings.auth().bcryptCost();
        proposer =
                new TenantProposer(
                        node.proposals(),
                        this::record,
                        stores.state(),
                        stores.engine(),
                        time,
                        cost);
        traffic = new Traffic(whole.traffic, this::name);
        gate = whole.gate.ofTenant(stores.standby()::committed);
        messages = whole.messages.part(Budget.SHARES);
        watchTime = watchTime(threads);
        pacing = new TenantPacing(this::limits, stores.engine(), counts, threads, environment);
        trail = whole.trail.ofTenant(this::name);
        compaction =
                new CompactionSettings(
                        whole.compaction.rowsPerStep(),
                        whole.compaction.pauseMillis(),
                        retention(limits().getRetentionSeconds()));
        backups = backups(stores, 1).within(permits);
        SpaceGuards cluster = node.tenant().guards();
        guards = alarms -> new SpaceGuards(cluster, limits().getQuotaBytes(), stores, alarms);
        leasesMax = () -> (int) limits().getLeases();
        shares = Budget.SHARES;
    }

    private BackupService backups(Stores stores, int concurrentMax) {
        return new BackupService(
                stores.engine(),
                concurrentMax,
                environment.executors().backups(),
                StateSnapshots.durations(environment.meters()),
                environment.timer());
    }

    boolean isDefault() {
        return record.getNumber() == 0;
    }

    String name() {
        return isDefault() ? TenantNames.DEFAULT : record.getName();
    }

    /** One of its limits; "default" has none. */
    long limit(ToLongFunction<TenantLimits> limit) {
        return isDefault() ? Long.MAX_VALUE : limit.applyAsLong(limits());
    }

    TenantRecord record() {
        return record;
    }

    TenantLimits limits() {
        return record.getLimits();
    }

    /** Apply thread. */
    void change(TenantRecord next) {
        record = next;
        pacing.limitsChanged();
        time.forgive();
    }

    TenantUsage usage() {
        return Objects.requireNonNullElse(
                TenantUsage.read(node.stores.engine(), record.getNumber()), TenantUsage.NONE);
    }

    /** Live events count as writes, and those from the history as large reads. */
    private WatchTime watchTime(TenantThreads threads) {
        return new WatchTime() {
            @Override
            public long nanoTime() {
                return environment.nanoTime().getAsLong();
            }

            @Override
            public void sent(long sinceNanos, boolean fromHistory) {
                if (fromHistory) {
                    threads.charge(nanoTime() - sinceNanos);
                } else {
                    time.charge(nanoTime() - sinceNanos);
                }
            }

            @Override
            public boolean isOverdue() {
                return time.isOverdue();
            }
        };
    }

    static AutoCompactionSettings retention(long seconds) {
        return new AutoCompactionSettings(
                AutoCompactionSettings.Mode.PERIODIC, TimeUnit.SECONDS.toMillis(seconds));
    }

    /** Names the tenant in each line. */
    private final class Events implements NodeEvents {
        private final NodeEvents member;

        Events(NodeEvents member) {
            this.member = member;
        }

        /** Every user of "default" can read the timeline, so the line is only for the log. */
        @Override
        public void happened(LogLine line) {
            Map<String, Object> facts = new LinkedHashMap<>(line.facts());
            facts.remove(LogLine.EVENT);
            member.happened(
                    new LogLine(line.level(), line.message(), line.details(), facts)
                            .detail("tenant", record.getName()));
        }

        @Override
        public Supplier<String> tenant() {
            return () -> record.getName();
        }

        @Override
        public void failed(Throwable cause) {
            member.failed(cause);
        }

        @Override
        public AuditLog auditLog() {
            return member.auditLog();
        }

        @Override
        public void inconsistent(Inconsistency inconsistency) {
            member.inconsistent(inconsistency);
        }
    }
}
