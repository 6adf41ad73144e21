package io.metastore.copy.simulation;

import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.apply.Applier;
import io.metastore.apply.CommandApplier;
import io.metastore.apply.Entry;
import io.metastore.apply.EntryResult;
import io.metastore.apply.Outcome;
import io.metastore.apply.StateStores;
import io.metastore.backup.BackupReader;
import io.metastore.backup.BackupWriter;
import io.metastore.backup.RestoreOptions;
import io.metastore.engine.Engine;
import io.metastore.engine.Snapshot;
import io.metastore.engine.TenantEngine;
import io.metastore.engine.TenantRows;
import io.metastore.engine.WriteBatch;
import io.metastore.engine.memory.MemoryEngine;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.Compactor;
import io.metastore.mvcc.HistoryPage;
import io.metastore.mvcc.HistoryRequest;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.standby.StandbyStore;
import io.metastore.tenant.Register;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The state of one member, changed by the real applier. */
final class Store {
    final Engine engine;
    final StateStores stores;

    /** Those in its register, by number. */
    final Map<Integer, Store> tenants = new TreeMap<>();

    /** How many entries of the cluster it has. */
    long applied;

    /** It applies nothing, but still responds to what needs no leader. */
    boolean lags;

    private final CommandApplier applier;

    /**
     * @param snapshot null for an empty one
     */
    Store(@Nullable Path snapshot) {
        engine = new MemoryEngine();
        if (snapshot != null) {
            try (BackupReader reader = BackupReader.open(snapshot)) {
                reader.load(engine, RestoreOptions.DEFAULT);
            }
        }
        stores = StateStores.of(engine);
        applier = applier(stores);

        followRegister();
    }

    private Store(Store home, int number) {
        var rows = new TenantEngine(home.engine, number, () -> {});
        engine = rows;
        stores = home.stores.ofTenant(rows);
        applier = applier(stores);
    }

    private static CommandApplier applier(StateStores stores) {
        return new CommandApplier(
                stores,
                revision -> ResponseHeader.newBuilder().setRevision(revision).build(),
                () -> false);
    }

    private void followRegister() {
        Register register = stores.tenants().register();
        tenants.keySet().removeIf(number -> register.numbered(number) == null);
        register.all()
                .forEach(
                        one ->
                                tenants.computeIfAbsent(
                                        one.getNumber(), number -> new Store(this, number)));
    }

    private void compact() {
        var compactor = new Compactor(engine, null, 1000);
        for (boolean more = true; more; ) {
            more = compactor.step();
        }
    }

    Outcome apply(Entry entry) {
        applied++;
        EntryResult result;
        try (WriteBatch batch = engine.begin()) {
            long index = engine.appliedIndex() + 1;
            batch.applied(index, 1);
            result =
                    new Applier(
                                    stores,
                                    number -> tenant(number).map(its -> its.applier).orElse(null))
                            .apply(
                                    entry,
                                    index,
                                    batch,
                                    command -> AnswerRoom.UNBOUNDED,
                                    (one, outcome) -> {});
            batch.commit();
        }
        followRegister();
        result.parts().stream()
                .filter(EntryResult.Part::compacted)
                .forEach(part -> tenant(part.tenant()).ifPresent(Store::compact));
        return result.outcomes().get(0);
    }

    private Optional<Store> tenant(int number) {
        return Optional.ofNullable(number == TenantRows.DEFAULT ? this : tenants.get(number));
    }

    /** As a tenant begins that awaits its data. */
    void await() {
        try (WriteBatch batch = engine.begin()) {
            StandbyStore.await(batch);
            batch.commit();
        }
        stores.standby().reload();
    }

    long revision() {
        return stores.keys().revision();
    }

    /** The events of up to 1,000 revisions, as etcd sends them at once. */
    HistoryPage events(long from) {
        return stores.keys()
                .history()
                .read(
                        new HistoryRequest(
                                KeyRange.everything(),
                                from,
                                Long.MAX_VALUE,
                                false,
                                1000,
                                Long.MAX_VALUE));
    }

    Map<Long, Long> leases() {
        return leases(stores);
    }

    static Map<Long, Long> leases(StateStores stores) {
        Map<Long, Long> ttls = new TreeMap<>();
        stores.leases().leases().forEach(lease -> ttls.put(lease.id(), lease.ttlSeconds()));
        return ttls;
    }

    byte[] snapshot() {
        var file = new ByteArrayOutputStream();
        try (Snapshot state = engine.snapshot()) {
            file.writeBytes(BackupWriter.of(state).writeDatabase(Channels.newChannel(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file.toByteArray();
    }
}
