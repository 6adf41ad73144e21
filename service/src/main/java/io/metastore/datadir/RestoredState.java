package io.metastore.datadir;

import io.metastore.alarm.AlarmRows;
import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.api.tenant.TenantPlace;
import io.metastore.backup.FullTenant;
import io.metastore.command.TenantRecord;
import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.TenantEngine;
import io.metastore.feed.RevisionJump;
import io.metastore.mvcc.MvccStore;
import io.metastore.mvcc.row.PendingRaise;
import io.metastore.standby.StandbyStore;
import io.metastore.tenant.TenantStore;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;

/**
 * The initial state of a restored cluster.
 *
 * @param revision the current revision
 * @param raisedAtStart whether the cluster raises it further before it serves
 * @param compactRevision the compact revision; -1 if there is none
 * @param keys the number of live keys
 * @param alarms the types of the alarms that are raised
 * @param tenants how many there are besides "default", which the other figures are about
 * @param tenantKeys the number of their live keys
 * @param awaiting the names of those that have no data
 * @param leaving the names of those that another cluster may have taken over
 * @param full those that take no writes
 */
public record RestoredState(
        long revision,
        boolean raisedAtStart,
        long compactRevision,
        long keys,
        List<AlarmType> alarms,
        int tenants,
        long tenantKeys,
        List<String> awaiting,
        List<String> leaving,
        List<FullTenant> full) {
    public RestoredState {
        alarms = List.copyOf(alarms);
    }

    /**
     * @param savedBytes what deltas will save in each tenant, beyond what they save in this engine
     */
    static RestoredState of(Engine engine, IntToLongFunction savedBytes) {
        var store = new MvccStore(engine);
        var tenants = TenantStore.read(engine).all();
        var alarms = AlarmRows.all(engine).stream().map(AlarmMember::getAlarm).distinct().sorted();
        return new RestoredState(
                store.revision(),
                PendingRaise.isDue(engine),
                store.compactRevision(),
                engine.count(Keyspace.LATEST, new byte[0], null),
                alarms.toList(),
                tenants.size(),
                tenants.stream()
                        .mapToLong(
                                tenant ->
                                        new TenantEngine(engine, tenant.getNumber(), () -> {})
                                                .usage()
                                                .keys())
                        .sum(),
                awaiting(engine),
                tenants.stream()
                        .filter(tenant -> tenant.getPlace() == TenantPlace.LEAVING)
                        .map(TenantRecord::getName)
                        .toList(),
                FullTenant.in(engine, savedBytes));
    }

    /** The revision to show to people. A raise that is still to be completed would only confuse. */
    public long shownRevision() {
        return raisedAtStart ? revision - RevisionJump.SIZE : revision;
    }

    static List<String> awaiting(Engine engine) {
        IntFunction<Engine> rows = tenant -> new TenantEngine(engine, tenant, () -> {});
        return TenantStore.read(engine).all().stream()
                .filter(
                        one ->
                                StandbyStore.awaitsData(
                                        StandbyStore.read(rows.apply(one.getNumber()))))
                .map(TenantRecord::getName)
                .toList();
    }
}
