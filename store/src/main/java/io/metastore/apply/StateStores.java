package io.metastore.apply;

import io.metastore.alarm.AlarmStore;
import io.metastore.apply.retries.RetryTable;
import io.metastore.auth.AuthStore;
import io.metastore.command.TenantRecord;
import io.metastore.engine.Engine;
import io.metastore.engine.TenantEngine;
import io.metastore.index.IndexStore;
import io.metastore.lease.LeaseStore;
import io.metastore.level.Level;
import io.metastore.level.LevelStore;
import io.metastore.member.MemberStore;
import io.metastore.mvcc.MvccStore;
import io.metastore.standby.StandbyStore;
import io.metastore.tenant.TenantStore;

/**
 * The stores that the commands of one tenant change: one for each kind of data, all over one
 * engine. The members, the level, the register and {@code clusterAlarms} are the same for all
 * tenants.
 */
public record StateStores(
        MvccStore keys,
        LeaseStore leases,
        MemberStore members,
        AlarmStore alarms,
        AuthStore auth,
        LevelStore level,
        StandbyStore standby,
        IndexStore indexes,
        TenantStore tenants,
        AlarmStore clusterAlarms,
        int tenant) {

    /** Opens the stores of an engine, which are those of the tenant "default". */
    public static StateStores of(Engine engine) {

        // First, because rows of an unknown level must not be read.
        var level = new LevelStore(engine);
        var alarms = new AlarmStore(engine);
        return new StateStores(
                new MvccStore(engine),
                new LeaseStore(engine),
                new MemberStore(engine),
                alarms,
                new AuthStore(engine),
                level,
                new StandbyStore(engine),
                new IndexStore(engine),
                new TenantStore(engine),
                alarms,
                0);
    }

    /** Opens the stores of another tenant. */
    public StateStores ofTenant(TenantEngine engine) {
        return new StateStores(
                new MvccStore(engine),
                new LeaseStore(engine),
                members,
                new AlarmStore(engine),
                new AuthStore(engine),
                level,
                new StandbyStore(engine),
                new IndexStore(engine),
                tenants,
                clusterAlarms,
                engine.number());
    }

    public boolean isDefault() {
        return tenant == 0;
    }

    RetryTable.Limits retryLimits() {
        TenantRecord record = tenants.register().numbered(tenant);
        if (isDefault()) {
            return RetryTable.Limits.DEFAULT;
        }
        return record != null && level.isAtLeast(Level.LEDGER)
                ? RetryTable.Limits.within(record.getLimits().getQuotaBytes())
                : RetryTable.Limits.TENANT;
    }

    /** Reloads what all tenants share, after the state of the engine was replaced. */
    public void reloadShared() {
        level.reload();
        tenants.reload();
    }

    /** Reloads what this tenant keeps in memory, after {@link #reloadShared}. */
    public void reload() {
        leases.reload();
        alarms.reload();
        auth.reload();
        standby.reload();
        indexes.reload();
    }
}
