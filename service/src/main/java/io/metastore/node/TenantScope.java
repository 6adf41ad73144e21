package io.metastore.node;

import io.metastore.api.tenant.TenantLimits;
import io.metastore.command.TenantRecord;
import io.metastore.engine.Engine;
import io.metastore.engine.TenantUsage;
import io.metastore.log.AuditLog;
import io.metastore.log.LogLine;
import io.metastore.node.access.Pacing;
import io.metastore.node.kv.MessageMemory;
import io.metastore.node.limits.TenantCounts;
import io.metastore.node.limits.TenantPacing;
import io.metastore.node.limits.TenantProposer;
import io.metastore.node.limits.TenantThreads;
import io.metastore.node.limits.WriteTime;
import io.metastore.node.maintenance.AutoCompactionSettings;
import io.metastore.node.maintenance.BackupService;
import io.metastore.node.maintenance.CompactionSettings;
import io.metastore.node.replication.Proposer;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.runtime.NodeEvents;
import io.metastore.node.state.Stores;
import io.metastore.turns.Budget;
import io.metastore.verification.Inconsistency;
import io.metastore.watch.WatchTime;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a tenant besides "default" has in place of the member's settings, threads and log. Any
 * thread.
 */
final class TenantScope {
    final TenantCounts counts;

    /** The backups that all these tenants together may still send. */
    final BackupService.Permits backups;

    final WriteTime time;
    final MessageMemory messages;

    private final Node node;
    private final TenantThreads threads;
    private final NodeEnvironment environment;
    private volatile TenantRecord record;
    private @Nullable TenantPacing pacing;

    TenantScope(Node node, TenantRecord record, BackupService.Permits backups) {
        this.node = node;
        this.record = record;
        this.backups = backups;
        NodeEnvironment shared = node.environment;
        counts = new TenantCounts(shared.nanoTime().getAsLong());
        threads = new TenantThreads(shared, () -> limits().getScanPercent(), counts);
        time =
                new WriteTime(
                        () -> limits().getScanPercent(),
                        node.settings.proposals().timeoutMillis(),
                        shared.timer(),
                        counts);
        messages = node.messages().part(Budget.SHARES);
        environment =
                new NodeEnvironment(
                        threads,
                        shared.nanoTime(),
                        shared.wallMillis(),
                        shared.randomLongs(),
                        shared.meters(),
                        new Events(shared.events()));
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
        Objects.requireNonNull(pacing).limitsChanged();
        time.forgive();
    }

    NodeEnvironment environment() {
        return environment;
    }

    Proposer proposer(Stores stores) {
        return new TenantProposer(
                node.proposals(),
                this::record,
                stores.state(),
                stores.engine(),
                time,
                node.settings.auth().bcryptCost());
    }

    /** Called once. */
    Pacing pacing(Engine engine) {
        pacing = new TenantPacing(this::limits, engine, counts, threads, environment);
        return pacing;
    }

    TenantUsage usage() {
        return Objects.requireNonNullElse(
                TenantUsage.read(node.stores.engine(), record.getNumber()), TenantUsage.NONE);
    }

    /** Live events count as writes, and those from the history as large reads. */
    WatchTime watchTime() {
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

    CompactionSettings compaction() {
        CompactionSettings member = node.settings.compaction();
        return new CompactionSettings(
                member.rowsPerStep(),
                member.pauseMillis(),
                retention(limits().getRetentionSeconds()));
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
