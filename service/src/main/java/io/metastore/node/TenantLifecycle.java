package io.metastore.node;

import io.metastore.apply.EntryResult;
import io.metastore.command.TenantRecord;
import io.metastore.log.LogLine;
import io.metastore.node.state.EntryApplier;
import io.metastore.node.state.Stores;
import io.metastore.node.state.TenantTimes;
import io.metastore.tenant.Register;
import io.metastore.tenant.TenantStore;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps the {@link Tenants} in step with the replicated state: it creates, changes and ends them.
 * Apply thread, except where noted.
 */
final class TenantLifecycle implements EntryApplier.Listener {
    private final SharedParts shared;
    private final Tenants tenants;
    private final TenantStore registered;
    private final RowUpkeep rows;
    private final TenantSums sums;

    /** Guarded by this object, like the field below. */
    private NodeSettings settings;

    private boolean started;

    private TenantLifecycle(SharedParts shared) {
        this.shared = shared;
        tenants = shared.tenants;
        registered = shared.stores.tenants();
        settings = shared.settings;
        rows = new RowUpkeep(shared.stores.engine(), shared.environment);
        sums = new TenantSums(shared.environment.meters());
    }

    /** Creates the tenants of the stored state. */
    static TenantLifecycle open(SharedParts shared) {
        var lifecycle = new TenantLifecycle(shared);
        lifecycle.followRegister();
        return lifecycle;
    }

    /** Begins the background work on their rows. Any thread. */
    synchronized void start() {
        started = true;
        tenants.all().forEach(this::start);
        sweep();
    }

    private void start(Tenant tenant) {
        rows.count(tenant.number());
        tenant.maintenance().compaction().start();
    }

    private void sweep() {
        if (started && registered.register().isUsed()) {
            rows.sweep();
        }
    }

    /** The member has reloaded its settings. Any thread. */
    synchronized void configure(NodeSettings reloaded) {
        settings = reloaded;
        tenants.all().forEach(tenant -> tenant.configure(reloaded));
    }

    @Override
    public void committed(long index, EntryResult result, TenantTimes times) {
        Tenants.Present before = tenants.present();
        for (EntryResult.Part part : result.parts()) {
            Tenant tenant = before.numbered(part.tenant());
            if (tenant != null && registered.exists(part.tenant())) {
                tenant.committed(index, part, times);
            }
        }
        if (result.registerChanged()) {
            followRegister();
            TenantEvents.between(before.register(), registered.register()).forEach(this::tell);
        }
    }

    /** A snapshot has replaced the state. It may have other tenants. */
    void stateReplaced() {
        for (Tenant tenant : tenants.all()) {
            if (registered.exists(tenant.number())) {
                rows.count(tenant.number());
                tenant.stateReplaced();
            }
        }
        followRegister();
    }

    private synchronized void followRegister() {
        Register register = registered.register();
        Tenants.Present before = tenants.present();
        List<Tenant> ended =
                tenants.all().stream()
                        .filter(tenant -> !registered.exists(tenant.number()))
                        .toList();
        // "default" is in no register. An empty record has its number.
        List<TenantRecord> records = new ArrayList<>(List.of(TenantRecord.getDefaultInstance()));
        records.addAll(register.all());
        List<Tenant> next = new ArrayList<>();
        Map<Tenant, TenantRecord> changedFrom = new LinkedHashMap<>();
        for (TenantRecord record : records) {
            Tenant tenant = before.numbered(record.getNumber());
            if (tenant == null) {
                tenant = create(record);
            } else if (!tenant.record().equals(record)) {
                changedFrom.put(tenant, tenant.record());
                tenant.change(record);
                tenant.configure(settings);
            }
            next.add(tenant);
        }
        tenants.replace(register, next, shared.stores.engine().appliedIndex());
        changedFrom.forEach(tenants::tellChanged);
        ended.forEach(this::end);
        sweep();
    }

    private Tenant create(TenantRecord record) {
        Stores stores = shared.stores.ofTenant(record.getNumber(), rows::flushSoon);
        var tenant = new Tenant(new TenantWiring(shared, settings, stores, record));
        TenantEvents.onAlarm(tenant, this::tell);
        sums.add(tenant);
        if (started) {
            start(tenant);
        }
        return tenant;
    }

    private void end(Tenant tenant) {
        sums.remove(tenant);
        tenant.close();
        tenants.tellEnded(tenant);
    }

    /** The changes in the log that a member reads at its start are old. */
    private void tell(LogLine event) {
        if (!shared.gate.isRecovering()) {
            shared.environment.events().happened(event);
        }
    }
}
