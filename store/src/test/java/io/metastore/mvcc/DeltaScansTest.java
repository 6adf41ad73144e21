package io.metastore.mvcc;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import io.metastore.backup.BackupWriter;
import io.metastore.engine.Cursor;
import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.Snapshot;
import io.metastore.engine.TenantEngine;
import io.metastore.engine.TenantUsage;
import io.metastore.engine.WriteBatch;
import io.metastore.engine.memory.MemoryEngine;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Work on a tenant's history rebuilds only the versions whose bytes it needs. */
final class DeltaScansTest {
    private static final Set<Class<?>> READERS =
            Set.of(Cursor.class, Snapshot.class, WriteBatch.class);
    private static final Set<String> VALUE_READS = Set.of("value", "borrowValue", "peekValue");

    private final Engine cluster = counting(Engine.class, new MemoryEngine());
    private final TenantEngine tenant = new TenantEngine(cluster, 1, () -> {});
    private MvccStore store;
    private int rebuilds;

    @BeforeEach
    void writeFiveVersionsOfTwoKeys() {
        commit(cluster, batch -> TenantUsage.begin(batch, 1));
        store = new MvccStore(tenant);
        for (int version = 0; version < 5; version++) {
            put("a");
            put("b");
        }
        rebuilds = 0;
    }

    @Test
    void a_compaction_rebuilds_nothing() {
        assertThat(compact()).isEqualTo(8);

        assertThat(rebuilds).isZero();
        assertThat(tenant.usage().storedBytes()).isBetween(20_000L, 22_000L);
    }

    @Test
    void a_compaction_counts_the_tombstone_before_a_delta_once() {
        write(txn -> txn.deleteRange(copyFromUtf8("a"), copyFromUtf8(""), deleted -> {}));
        put("a");
        put("a");

        assertThat(compact()).isEqualTo(11);
    }

    @Test
    void a_backup_rebuilds_each_delta_once() throws IOException {
        try (Snapshot state = tenant.snapshot()) {
            BackupWriter.alone(state)
                    .writeDatabase(Channels.newChannel(OutputStream.nullOutputStream()));
        }

        assertThat(rebuilds).isEqualTo(8);
    }

    @Test
    void a_scan_rebuilds_only_the_deltas_with_its_prefix() {
        List<Long> versions = new ArrayList<>();

        try (ReadTxn txn = store.read()) {
            new VersionScan(copyFromUtf8("a"))
                    .step(txn, (version, live) -> versions.add(version.getVersion()));
        }

        assertThat(versions).containsExactly(1L, 2L, 3L, 4L, 5L);
        assertThat(rebuilds).isEqualTo(4);
    }

    /** Returns the number of removed versions. */
    private long compact() {
        commit(tenant, batch -> store.compact(batch, store.revision()));
        var compactor = new Compactor(store, 1000);
        assertThat(compactor.step()).isFalse();
        return compactor.removedVersions();
    }

    private void put(String key) {
        write(txn -> txn.put(copyFromUtf8(key), copyFromUtf8("x".repeat(10_000)), 0));
    }

    private void write(Consumer<WriteTxn> work) {
        commit(
                tenant,
                batch -> {
                    WriteTxn txn = store.write(batch);
                    work.accept(txn);
                    txn.end();
                });
    }

    private static void commit(Engine engine, Consumer<WriteBatch> work) {
        try (WriteBatch batch = engine.begin()) {
            work.accept(batch);
            batch.commit();
        }
    }

    /** Counts each get from the history, and each value of a delta that a cursor returns. */
    private <T> T counting(Class<T> type, Object target) {
        return Reflection.newProxy(
                type,
                (proxy, method, arguments) -> {
                    boolean rebuilding =
                            target instanceof Cursor row
                                    ? VALUE_READS.contains(method.getName())
                                            && row.outline() != null
                                    : method.getName().equals("get")
                                            && arguments[0] == Keyspace.TENANT_HISTORY;
                    rebuilds += rebuilding ? 1 : 0;
                    Object result = method.invoke(target, arguments);
                    return READERS.contains(method.getReturnType())
                            ? counting(method.getReturnType(), result)
                            : result;
                });
    }
}
