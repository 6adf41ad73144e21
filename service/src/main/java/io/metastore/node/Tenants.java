package io.metastore.node;

import io.metastore.api.tenant.TenantLimits;
import io.metastore.api.tenant.TenantPlace;
import io.metastore.apply.Applier;
import io.metastore.apply.EntryResult;
import io.metastore.command.Command;
import io.metastore.command.TenantChange;
import io.metastore.command.TenantOutcome;
import io.metastore.command.TenantRecord;
import io.metastore.engine.TenantUsage;
import io.metastore.jdk.Background;
import io.metastore.log.LogLine;
import io.metastore.metrics.Meters;
import io.metastore.node.maintenance.BackupService;
import io.metastore.node.runtime.TaskScheduler;
import io.metastore.node.state.EntryApplier;
import io.metastore.node.state.Stores;
import io.metastore.node.state.TenantTimes;
import io.metastore.peer.TenantLoadsResponse;
import io.metastore.tenant.Register;
import io.metastore.tenant.TenantRules;
import io.metastore.text.ByteSize;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The tenants besides "default". It creates and ends them as the register changes, and does their
 * periodic work in one walk, so that a tenant has no timer of its own. Only the apply thread
 * changes it; any thread reads.
 */
public final class Tenants {
    /** How often rates are sampled, and sizes are compared with quotas. */
    static final long SAMPLE_MILLIS = 10_000;

    /** How long the data of a tenant stays after it has moved to another cluster. */
    private static final long GONE_SECONDS = 86_400;

    private static final int SLACK_FRACTION = 8;

    /** A register that has been committed, with its tenants. */
    public static final class Present {
        private final Register register;
        private final Map<Integer, Tenant> byNumber;

        private Present(Register register, Map<Integer, Tenant> byNumber) {
            this.register = register;
            this.byNumber = byNumber;
        }

        public Register register() {
            return register;
        }

        public @Nullable Tenant numbered(int number) {
            return byNumber.get(number);
        }

        public @Nullable Tenant named(String name) {
            TenantRecord record = register.named(name);
            return record == null ? null : numbered(record.getNumber());
        }
    }

    /** Learns of a change on the apply thread, and must not block. */
    public interface Listener {
        /** The tenant has been removed or replaced. */
        void ended(Tenant tenant);

        /** Some of its clients may no longer be admitted. */
        default void restricted(Tenant tenant) {}

        /** It has taken a step of a move. */
        default void placed(Tenant tenant) {}
    }

    final TenantSums sums = new TenantSums();
    private final Node node;
    private final TenantRows rows;
    private final BackupService.Permits backups;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private volatile Present present;
    private volatile long changedIndex;
    private volatile NodeSettings settings;

    Tenants(Node node) {
        this.node = node;
        settings = node.settings;
        rows = new TenantRows(node.stores.engine(), node.environment);
        backups = new BackupService.Permits(settings.values().count("max-concurrent-snapshots"));
        present = new Present(node.stores.tenants().register(), Map.of());
    }

    public Present present() {
        return present;
    }

    /** In the order in which they were added. */
    public Collection<Tenant> all() {
        return Collections.unmodifiableCollection(present.byNumber.values());
    }

    /** No later entry of the log has changed the register. */
    public long changedIndex() {
        return changedIndex;
    }

    public void onChange(Listener listener) {
        listeners.add(listener);
    }

    void measure(Meters meters) {
        meters.gauge("metastore_tenants", "Number of tenants besides default.", () -> all().size());
        for (TenantState state : TenantState.values()) {
            String help = "Number of tenants that cannot write, by the reason.";
            meters.gauge(
                    "metastore_tenants_in_state", help, () -> count(state), "state", state.label());
        }
        meters.gauge(
                "metastore_standby_lag_seconds",
                "The worst lag of default and the tenants that are standbys; 0 without any.",
                () -> worstLagMillis() / 1e3);
    }

    public long count(TenantState state) {
        return all().stream().filter(state::isOf).count();
    }

    public long sumWithDefault(ToLongFunction<Tenant> figure) {
        return figure.applyAsLong(node.tenant()) + all().stream().mapToLong(figure).sum();
    }

    private long worstLagMillis() {
        long ofDefault = node.tenant().standby().status().lagMillis();
        return all().stream().mapToLong(TenantState::lagMillis).reduce(ofDefault, Math::max);
    }

    /** Opens the tenants of the stored state, before the log is applied. */
    void open() {
        follow();
    }

    /** Begins the periodic work. */
    void start() {
        TaskScheduler timer = node.environment.timer();
        timer.every(Tenant.LEASE_TICK_MILLIS, () -> tick(timer.nanoTime()));
        node.environment.background().every(SAMPLE_MILLIS, () -> sample(timer.nanoTime()));
    }

    private void tick(long nowNanos) {
        boolean leads = node.leadership().isSelf();
        boolean leases = false;
        for (Tenant tenant : all()) {
            if (leads && tenant.leaseCount() > 0) {
                tenant.expirer().expireIfDue();
                leases = true;
            }
            tenant.indexes().tick();
            if (tenant.watches().stats().streams() > 0) {
                tenant.watches().tick(nowNanos);
            }
        }
        if (leases) {
            node.tenant().expirer().tickForTenants(node.stores.clockMillis());
        }
    }

    private void sample(long nowNanos) {
        for (Tenant tenant : all()) {
            tenant.counts().sample(nowNanos);
            tenant.maintenance().quotaWarning().tick();
            if (node.leadership().isSelf()) {
                discardIfLongGone(tenant.record());
            }
        }
    }

    /** After a failure, the next walk tries again. */
    private void discardIfLongGone(TenantRecord tenant) {
        long goneSeconds =
                node.environment.wallMillis().getAsLong() / 1000 - tenant.getPlacedUnixSeconds();
        if (tenant.getPlace() == TenantPlace.GONE && goneSeconds >= GONE_SECONDS) {
            var which = TenantRecord.newBuilder().setName(tenant.getName());
            var change =
                    TenantChange.newBuilder()
                            .setAction(TenantChange.Action.DISCARD)
                            .setValues(which.setIdSeed(tenant.getIdSeed()))
                            .setExpectedPlace(TenantPlace.GONE)
                            .setExpectedGeneration(tenant.getGeneration());
            node.proposals()
                    .submitOwn(Command.newBuilder().setTenantChange(change), Runnable::run)
                    .thenAccept(outcome -> discarded(tenant, (TenantOutcome) outcome))
                    .whenComplete(Background::reportError);
        }
    }

    private void discarded(TenantRecord tenant, TenantOutcome outcome) {
        LogLine line =
                outcome.hasTenant()
                        ? LogLine.info("removed what a tenant had left here when it moved away")
                        : LogLine.warn(
                                "cannot remove what a tenant has left here: "
                                        + outcome.getReason());
        node.environment.events().happened(line.detail("tenant", tenant.getName()));
    }

    /**
     * What the tenants besides "default" count for the quota of the cluster. Little above a
     * tenant's own quota does not, so that it fills no cluster.
     */
    long countedBytes() {
        long sum = 0;
        for (Tenant tenant : all()) {
            long size = tenant.guards().stateBytes();
            long quota = tenant.limits().getQuotaBytes();
            sum += size > quota + quota / SLACK_FRACTION ? size : Math.min(size, quota);
        }
        return sum;
    }

    /**
     * Why the cluster cannot go to the level at which tenants are charged for all that they store.
     */
    List<String> obstaclesOfLedger() {
        List<String> obstacles = new ArrayList<>();
        for (Tenant tenant : all()) {
            TenantUsage usage = tenant.scope.usage();
            long quota = tenant.limits().getQuotaBytes();
            if (!usage.isCounted()) {
                obstacles.add(
                        "the size of the tenant %s is still being counted: try again soon"
                                .formatted(tenant.name()));
            } else if (usage.storedBytes() >= quota
                    && usage.bytes() < quota
                    && tenant.record().getPlace() != TenantPlace.GONE) {
                String counted = ByteSize.text(usage.storedBytes());
                String now = ByteSize.text(usage.bytes());
                obstacles.add(
                        "the tenant %1$s would be full, because it would count %2$s instead of %3$s: compact it, or raise its quota of %4$s with \"metastore tenant set %1$s --quota\""
                                .formatted(tenant.name(), counted, now, ByteSize.text(quota)));
            }
        }
        return obstacles;
    }

    /** The load at this member. */
    public TenantLoadsResponse loads() {
        var loads = TenantLoadsResponse.newBuilder();
        all().forEach(tenant -> loads.putLoads(tenant.number(), tenant.load()));
        return loads.build();
    }

    /** The member has reloaded its settings. */
    void change(NodeSettings reloaded) {
        settings = reloaded;
        limitAll();
    }

    @Nullable Applier applier(int number) {
        Tenant tenant = present.numbered(number);
        return tenant == null ? null : tenant.applier;
    }

    /** An entry has been committed. */
    void applied(EntryResult.Tenants result, TenantTimes times) {
        Register register = node.stores.tenants().register();
        for (EntryResult.Part part : result.parts()) {
            Tenant tenant = present.numbered(part.tenant());
            if (tenant != null && register.numbered(part.tenant()) != null) {
                EntryApplier.publish(tenant.stores, tenant.watches(), part.result());
                tenant.changedIndex = node.stores.engine().appliedIndex();
                times.charge(part.tenant(), tenant.scope.time::applied);
                if (part.result().compacted()) {
                    tenant.maintenance().compaction().wake();
                }
            }
        }
        if (result.registerChanged()) {
            Register before = present.register();
            follow();
            TenantEvents.between(before, register).forEach(this::tell);
        }
    }

    /** A snapshot has replaced the state. It may have other tenants. */
    void stateReplaced() {
        for (Tenant tenant : all()) {
            if (node.stores.tenants().register().numbered(tenant.number()) != null) {
                rows.count(tenant.number());
                tenant.stores.state().reload();
                tenant.changedIndex = node.stores.engine().appliedIndex();
                tenant.watches().reset(tenant.revision());
                tenant.maintenance().compaction().wake();
            }
        }
        follow();
    }

    private synchronized void follow() {
        Register register = node.stores.tenants().register();
        Map<Integer, Tenant> ended = new HashMap<>(present.byNumber);
        Map<Integer, Tenant> next = new TreeMap<>();
        List<Tenant> restricted = new ArrayList<>();
        List<Tenant> placed = new ArrayList<>();
        for (TenantRecord record : register.all()) {
            Tenant tenant = ended.remove(record.getNumber());
            if (tenant == null) {
                tenant = begin(record);
            } else if (!tenant.record().equals(record)) {
                if (isRestricted(tenant.record(), record)) {
                    restricted.add(tenant);
                }
                if (tenant.record().getPlace() != record.getPlace()) {
                    placed.add(tenant);
                }
                tenant.scope.change(record);
                limit(tenant);
            }
            next.put(record.getNumber(), tenant);
        }
        present = new Present(register, new LinkedHashMap<>(next));
        changedIndex = node.stores.engine().appliedIndex();
        restricted.forEach(tenant -> listeners.forEach(listener -> listener.restricted(tenant)));
        placed.forEach(tenant -> listeners.forEach(listener -> listener.placed(tenant)));
        ended.values().forEach(this::end);
        if (register.isUsed()) {
            rows.sweep();
        }
    }

    /**
     * Whether a change may exclude clients. A renewed certificate has the same key, and admits the
     * same ones.
     */
    public static boolean isRestricted(TenantRecord before, TenantRecord after) {
        return !after.getHostsList().containsAll(before.getHostsList())
                || !TenantRules.keys(after).containsAll(TenantRules.keys(before))
                || TenantRules.keys(after).isEmpty() != TenantRules.keys(before).isEmpty()
                || (before.getOpen() && !after.getOpen())
                || (after.getByHostOnly() && !before.getByHostOnly());
    }

    private Tenant begin(TenantRecord record) {
        rows.count(record.getNumber());
        Stores stores = node.stores.ofTenant(record.getNumber(), rows::flushSoon);
        var tenant = new Tenant(node, stores, new TenantScope(node, stores, record, backups));
        tenant.changedIndex = node.stores.engine().appliedIndex();
        TenantEvents.onAlarm(tenant, this::tell);
        sums.add(tenant);
        limit(tenant);
        tenant.maintenance().compaction().start();
        return tenant;
    }

    /** The changes in the log that a member reads at its start are old. */
    private void tell(LogLine event) {
        if (!node.isRecovering()) {
            node.environment.events().happened(event);
        }
    }

    /** Beside {@link #follow}, it could bring back old limits, or the timer of a removed tenant. */
    private synchronized void limitAll() {
        all().forEach(this::limit);
    }

    private void limit(Tenant tenant) {
        TenantLimits limits = tenant.limits();
        tenant.watches().setLimits(settings.watches());
        tenant.guards().setQuotaBytes(limits.getQuotaBytes());
        tenant.maintenance()
                .compaction()
                .setAutomatic(TenantScope.retention(limits.getRetentionSeconds()));
        tenant.authentication().setWaitingPasswordsMax(settings.auth().waitingPasswordsMax());
    }

    private void end(Tenant tenant) {
        sums.remove(tenant);
        tenant.maintenance().compaction().setAutomatic(TenantScope.retention(0));
        tenant.watches().close();
        tenant.indexes().close();
        listeners.forEach(listener -> listener.ended(tenant));
    }
}
