package io.metastore.node.state;

import io.metastore.command.TenantRecord;
import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.Snapshot;
import io.metastore.engine.TenantUsage;
import io.metastore.mvcc.TimeReader;
import io.metastore.peer.DataFigures;
import io.metastore.tenant.TenantStore;

/** Reads the figures by which a person chooses between the data of members. Any thread. */
public final class StateFigures {
    private StateFigures() {}

    /** Reads one row for each tenant. The index is 0 if the state cannot be read now. */
    public static DataFigures of(Engine engine) {
        try (Snapshot state = engine.snapshot()) {
            long keys = state.count(Keyspace.LATEST, new byte[0], null);
            for (TenantRecord tenant : TenantStore.read(state).all()) {
                TenantUsage usage = TenantUsage.read(state, tenant.getNumber());
                keys += usage == null ? 0 : usage.keys();
            }
            var times = new TimeReader(state);
            return DataFigures.newBuilder()
                    .setIndex(state.appliedIndex())
                    .setRevision(times.currentRevision())
                    .setUnixSeconds(times.secondOf(times.currentRevision()))
                    .setKeys(keys)
                    .build();
        } catch (RuntimeException closedOrDamaged) {
            // The figures only inform. Whoever needs these rows reports their damage.
            return DataFigures.getDefaultInstance();
        }
    }
}
