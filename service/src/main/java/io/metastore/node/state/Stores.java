package io.metastore.node.state;

import io.metastore.alarm.AlarmStore;
import io.metastore.apply.StateStores;
import io.metastore.auth.AuthStore;
import io.metastore.engine.Engine;
import io.metastore.engine.StateStorage;
import io.metastore.lease.LeaseStore;
import io.metastore.level.LevelStore;
import io.metastore.member.MemberStore;
import io.metastore.mvcc.MvccStore;
import io.metastore.node.runtime.CorruptionGuard;
import io.metastore.standby.StandbyStore;
import io.metastore.watch.History;

/** The replicated state: one store for each kind of data, all over one engine. */
public record Stores(StateStorage storage, StateStores state) {
    /** Opens the stores of an engine. */
    public static Stores of(StateStorage storage) {
        return new Stores(storage, StateStores.of(storage.engine()));
    }

    public MvccStore keys() {
        return state.keys();
    }

    public LeaseStore leases() {
        return state.leases();
    }

    public MemberStore members() {
        return state.members();
    }

    public AlarmStore alarms() {
        return state.alarms();
    }

    public LevelStore level() {
        return state.level();
    }

    public StandbyStore standby() {
        return state.standby();
    }

    /** Users and roles. */
    public AuthStore auth() {
        return state.auth();
    }

    /** The history of keys, for watchers. */
    public History history(CorruptionGuard guard) {
        return new StoreHistory(keys(), guard);
    }

    public Engine engine() {
        return storage.engine();
    }
}
