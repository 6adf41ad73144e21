package io.metastore.apply;

import io.metastore.alarm.AlarmStore;
import io.metastore.auth.AuthStore;
import io.metastore.engine.Engine;
import io.metastore.lease.LeaseStore;
import io.metastore.level.Level;
import io.metastore.level.LevelStore;
import io.metastore.member.MemberStore;
import io.metastore.mvcc.MvccStore;
import io.metastore.standby.StandbyStore;

/** The stores that commands change: one for each kind of data, all over one engine. */
public record StateStores(
        MvccStore keys,
        LeaseStore leases,
        MemberStore members,
        AlarmStore alarms,
        AuthStore auth,
        LevelStore level,
        StandbyStore standby) {
    /** Opens the stores of an engine. */
    public static StateStores of(Engine engine) {
        return of(engine, false);
    }

    /** For the engine of a restore. It shares values at any level. */
    public static StateStores ofTemporary(Engine engine) {
        return of(engine, true);
    }

    private static StateStores of(Engine engine, boolean temporary) {
        // First, because rows of an unknown level must not be read.
        var level = new LevelStore(engine);
        return new StateStores(
                new MvccStore(engine, () -> temporary || level.isAtLeast(Level.LARGE_STORES)),
                new LeaseStore(engine),
                new MemberStore(engine),
                new AlarmStore(engine),
                new AuthStore(engine),
                level,
                new StandbyStore(engine));
    }

    /** Reloads what the stores keep in memory, after the state of the engine was replaced. */
    public void reload() {
        level.reload();
        leases.reload();
        alarms.reload();
        auth.reload();
        standby.reload();
    }
}
