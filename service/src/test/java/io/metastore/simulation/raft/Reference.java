package io.metastore.simulation.raft;

import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.apply.Applier;
import io.metastore.apply.Appliers;
import io.metastore.apply.Entry;
import io.metastore.apply.EntryResult;
import io.metastore.apply.StateStores;
import io.metastore.command.Command;
import io.metastore.engine.Engine;
import io.metastore.engine.Snapshot;
import io.metastore.engine.WriteBatch;
import io.metastore.engine.memory.MemoryEngine;
import io.metastore.level.Level;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.MvccStore;
import io.metastore.simulation.process.Scheduler;
import io.metastore.standby.StandbyStore;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The state that one tenant has to have after each entry. It is a store of its own, which gets only
 * the commands of that tenant.
 */
public final class Reference {
    final Engine engine = new MemoryEngine();
    final StateStores stores = StateStores.of(engine);

    private final Scheduler scheduler;
    private final Bugs bugs;
    private final Applier applier =
            Appliers.ofOneTenant(
                    stores,
                    revision -> ResponseHeader.newBuilder().setRevision(revision).build(),
                    () -> false);
    private final NavigableMap<Long, Snapshot> states = new TreeMap<>();
    private final KeyHistory keys = new KeyHistory();
    private final TimeHistory times = new TimeHistory();
    private final LeaseHistory leases = new LeaseHistory();

    Reference(Scheduler scheduler, Bugs bugs) {
        this.scheduler = scheduler;
        this.bugs = bugs;
        states.put(0L, engine.snapshot());
    }

    /** For a tenant besides "default", which begins at the newest level. */
    static Reference ofTenant(Scheduler scheduler, Bugs bugs) {
        var tenant = new Reference(scheduler, bugs);
        try (WriteBatch batch = tenant.engine.begin()) {
            tenant.stores.level().raise(batch, Level.TENANTS.number());
            batch.commit();
        }
        return tenant;
    }

    public KeyHistory keys() {
        return keys;
    }

    public LeaseHistory leases() {
        return leases;
    }

    /**
     * @param applied learns of each command, unless the entry is a retry
     */
    void apply(LogEntry place, Entry entry, Consumer<Command> applied) {
        EntryResult result;
        try (WriteBatch batch = new MistakenBatch(engine.begin(), bugs)) {
            batch.applied(place.index(), place.term());
            result =
                    applier.apply(
                            entry,
                            place.index(),
                            batch,
                            command -> AnswerRoom.UNBOUNDED,
                            (command, outcome) -> applied.accept(command));
            batch.commit();
        }
        if (result.outcomes().isEmpty()) {
            scheduler.count("retries");
        }
        result.parts().forEach(part -> part.changes().forEach(keys::add));
        // Imported revisions have the times of their primary.
        if (StandbyStore.read(engine).getEpoch() == 0) {
            times.applied(entry, engine, scheduler);
        }
        leases.applied(scheduler.nowMillis(), engine, named(entry));
        states.put(place.index(), engine.snapshot());
    }

    private static List<Long> named(Entry entry) {
        return entry.commands().stream()
                .flatMap(
                        command ->
                                switch (command.getRequestCase()) {
                                    case LEASE_GRANT ->
                                            List.of(command.getLeaseGrant().getID()).stream();
                                    case LEASE_REVOKE ->
                                            List.of(command.getLeaseRevoke().getID()).stream();
                                    case LEASE_EXPIRY ->
                                            command.getLeaseExpiry().getIdsList().stream();
                                    default -> List.<Long>of().stream();
                                })
                .toList();
    }

    /** A copy of the state after an entry. */
    Engine at(long index) {
        var copy = new MemoryEngine();
        copy.restore(Disk.source(states.floorEntry(index).getValue()));
        return copy;
    }

    /** The hash of the history at a revision, as every member has to tell it now. */
    public int hashKv(long revision) {
        return new MvccStore(engine).hasher().computedAt(revision).hash().hash();
    }

    public long compactRevision() {
        return new MvccStore(engine).compactRevision();
    }

    public boolean hasLeases() {
        return !stores.leases().isEmpty();
    }
}
