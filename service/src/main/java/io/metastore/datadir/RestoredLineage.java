package io.metastore.datadir;

import io.metastore.api.admin.HistoryInfo;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import io.metastore.level.Level;
import io.metastore.level.LevelStore;
import io.metastore.member.Identity;
import io.metastore.member.MemberStore;
import io.metastore.mvcc.TimeReader;
import io.metastore.mvcc.hash.RunningHash;
import io.metastore.peer.DataFigures;
import io.metastore.raft.jraft.RestoredLog;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * The lineage that a restore begins. Members are restored one by one, so its root is a hash of the
 * data. That is also its ID, until the first leader draws one.
 */
public final class RestoredLineage {
    private static final byte[] AUTH_ENABLED =
            "auth/authEnabled".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] OFF = {0};

    private RestoredLineage() {}

    /** Turns a loaded backup into the first state of a cluster. Reads all of it. */
    public static HistoryInfo begin(Engine state, Identity identity, boolean disableAuth) {
        bootstrap(state, identity, disableAuth);
        long id = hash(state) | 1;
        RestoredState figures = RestoredState.of(state, tenant -> 0);
        String source =
                "revision %d, keys: %d, tenants: %d"
                        .formatted(
                                figures.shownRevision(),
                                figures.keys() + figures.tenantKeys(),
                                figures.tenants());
        return HistoryInfo.newBuilder()
                .setId(id)
                .setRootId(id)
                .setCause(HistoryInfo.Cause.RESTORED)
                .setUnixSeconds(System.currentTimeMillis() / 1000)
                .setSource(source)
                .build();
    }

    /** Describes the state that {@link #begin} has made. */
    public static DataFigures figures(Engine state) {
        RestoredState restored = RestoredState.of(state, tenant -> 0);
        return DataFigures.newBuilder()
                .setIndex(RestoredLog.INDEX)
                .setRevision(restored.revision())
                .setUnixSeconds(new TimeReader(state).secondOf(restored.revision()))
                .setKeys(restored.keys() + restored.tenantKeys())
                .build();
    }

    /** Stores the level and the initial members, as a new cluster does, and the applied index. */
    private static void bootstrap(Engine engine, Identity identity, boolean disableAuth) {
        try (WriteBatch batch = engine.begin()) {
            if (disableAuth) {
                batch.put(Keyspace.AUTH, AUTH_ENABLED, OFF);
            }

            new LevelStore(engine).raise(batch, Level.OLDEST.number());
            RunningHash.begin(batch);
            new MemberStore(engine).bootstrap(batch, identity.owner().getCluster());
            batch.applied(RestoredLog.INDEX, RestoredLog.TERM);
            batch.commit();
        }
    }

    /**
     * Leaves out the rows that follow from others. Two checksums are as fast as the disk, and tell
     * accidents apart as well as a digest.
     */
    private static long hash(View state) {
        var high = new CRC32C();
        var low = new CRC32();
        for (Keyspace keyspace : Keyspace.values()) {
            if (keyspace.role() == Keyspace.LATEST || keyspace.role() == Keyspace.INDEX) {
                continue;
            }
            try (Cursor rows = state.scan(keyspace, new byte[0], null, Direction.FORWARD)) {
                while (rows.next()) {
                    byte[] key = rows.key();
                    byte[] value = rows.value();
                    byte[] header =
                            ByteBuffer.allocate(3 * Integer.BYTES)
                                    .putInt(keyspace.id())
                                    .putInt(key.length)
                                    .putInt(value.length)
                                    .array();
                    for (byte[] part : List.of(header, key, value)) {
                        high.update(part);
                        low.update(part);
                    }
                }
            }
        }
        return (high.getValue() << Integer.SIZE) | low.getValue();
    }
}
