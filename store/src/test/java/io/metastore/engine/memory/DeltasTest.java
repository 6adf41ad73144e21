package io.metastore.engine.memory;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static io.metastore.engine.delta.SimilarValues.document;
import static io.metastore.engine.delta.SimilarValues.edited;
import static io.metastore.engine.delta.SimilarValues.noise;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.metastore.SeedSource;
import io.metastore.engine.CorruptSnapshotException;
import io.metastore.engine.EncodedHistory;
import io.metastore.engine.EncodedHistory.Form;
import io.metastore.engine.Engine;
import io.metastore.engine.EngineException;
import io.metastore.engine.Keyspace;
import io.metastore.engine.Snapshot;
import io.metastore.engine.SnapshotFile;
import io.metastore.engine.SnapshotFileFormat;
import io.metastore.engine.TenantEngine;
import io.metastore.engine.TenantSweep;
import io.metastore.engine.TenantUsage;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import io.metastore.engine.rocksdb.RocksDbEngine;
import io.metastore.mvcc.CompactionState;
import io.metastore.mvcc.Compactor;
import io.metastore.mvcc.HistoryEncoder;
import io.metastore.mvcc.HistoryLoader;
import io.metastore.mvcc.HistoryRows;
import io.metastore.mvcc.MvccStore;
import io.metastore.mvcc.WriteTxn;
import io.metastore.mvcc.row.ChangeKind;
import io.metastore.mvcc.row.HistoryKey;
import io.metastore.mvcc.row.KeyMetadata;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Deltas change what a state takes, and nothing that can be read from it. */
@Tag("slow")
final class DeltasTest {
    private static final byte[] FIRST = {};
    private static final List<Integer> TENANTS = List.of(0, 1, 2);

    @TempDir Path directory;
    private final MemoryEngine engine = new MemoryEngine(32, true, 20 << 20);

    private static Engine part(Engine cluster, int tenant) {
        return tenant == 0 ? cluster : new TenantEngine(cluster, tenant, () -> {});
    }

    private static void commit(Engine engine, Consumer<WriteBatch> work) {
        try (WriteBatch batch = engine.begin()) {
            work.accept(batch);
            batch.commit();
        }
    }

    private static void write(Engine engine, Consumer<WriteTxn> work) {
        commit(
                engine,
                batch -> {
                    WriteTxn txn = new MvccStore(engine).write(batch);
                    work.accept(txn);
                    txn.end();
                });
    }

    private static void update(Engine engine, String key, int times, int bytes) {
        var random = new Random(1);
        byte[] first = document(random, bytes);
        for (int time = 0; time < times; time++) {
            write(
                    engine,
                    txn ->
                            txn.put(
                                    copyFromUtf8(key),
                                    ByteString.copyFrom(edited(random, first)),
                                    0));
        }
    }

    private static void compact(Engine engine) {
        var store = new MvccStore(engine);
        commit(engine, batch -> store.compact(batch, store.revision()));
        assertThat(new Compactor(store, 100_000).step()).isFalse();
    }

    private static List<Object> rows(View view) {
        List<Object> all = new ArrayList<>();
        for (Keyspace keyspace : Keyspace.values()) {
            all.addAll(
                    view.list(
                            keyspace,
                            FIRST,
                            null,
                            row ->
                                    List.of(
                                            keyspace,
                                            ByteString.copyFrom(row.key()),
                                            ByteString.copyFrom(row.borrowValue()))));
        }
        return all;
    }

    private static List<Long> sizes(Engine cluster) {
        return TENANTS.stream().map(tenant -> part(cluster, tenant).sizeBytes()).toList();
    }

    private static List<?> hashes(Engine cluster) {
        return TENANTS.stream()
                .map(tenant -> new MvccStore(part(cluster, tenant)).hasher().ofState())
                .toList();
    }

    private SnapshotFile file(Snapshot state, EncodedHistory history) {
        SnapshotFile.write(state, history, directory.resolve("file"));
        return SnapshotFile.open(directory.resolve("file"));
    }

    private SnapshotFile file(Snapshot state) {
        return file(state, (EncodedHistory) state);
    }

    private static Engine loaded(SnapshotFile file) {
        Engine copy = new MemoryEngine();
        copy.restore(file);
        return copy;
    }

    /** All tenants get equal records, which must not be shared between them. */
    private static void work(Engine cluster, long seed) {
        for (int tenant : TENANTS) {
            var random = new Random(seed);
            Engine own = part(cluster, tenant);
            var store = new MvccStore(own);
            for (int step = 0; step < 80; step++) {
                try (WriteBatch batch = own.begin()) {
                    WriteTxn txn = store.write(batch);
                    for (int changes = random.nextInt(3); changes >= 0; changes--) {
                        change(txn, random);
                    }
                    txn.end();
                    if (step == 40 && store.revision() - 20 > store.compactRevision()) {
                        store.compact(batch, store.revision() - 20);
                    }
                    if (random.nextInt(10) > 0) {
                        batch.commit();
                    }
                }
            }
            new Compactor(store, 1 + random.nextInt(100)).step();
        }
    }

    private static void change(WriteTxn txn, Random random) {
        ByteString key = copyFromUtf8("k" + random.nextInt(3));
        var old = txn.get(key);
        int choice = old == null ? 1 : random.nextInt(50);
        if (choice == 0) {
            txn.deleteRange(key, ByteString.EMPTY, deleted -> {});
            return;
        }
        byte[] value =
                switch (choice) {
                    case 1, 2 ->
                            document(
                                    random,
                                    List.of(240, 900, 3000, 5000, 66_000).get(random.nextInt(5)));
                    case 3 -> noise(random, 3000);
                    default -> edited(random, old.getValue().toByteArray());
                };
        txn.put(key, ByteString.copyFrom(value), random.nextInt(2));
    }

    @ParameterizedTest
    @SeedSource(6)
    void rows_and_hashes_are_those_of_rocksdb_and_sizes_are_equal_however_a_state_is_loaded(
            long seed) {
        try (Engine rocks =
                RocksDbEngine.openTemporary(directory.resolve("db"), KeyMetadata::ofRow)) {
            for (Engine one : List.of(engine, rocks)) {
                commit(
                        one,
                        batch -> List.of(1, 2).forEach(tenant -> TenantUsage.begin(batch, tenant)));
                work(one, seed);
            }
            Snapshot early = engine.snapshot();
            List<Object> earlyRows = rows(rocks);
            List<Long> earlySizes = sizes(engine);
            var encoder = new HistoryEncoder(rocks);
            Engine restored = loaded(file(early, encoder));
            assertThat(encoder.savedBytes(1))
                    .isPositive()
                    .isEqualTo(engine.deltas().ofTenant(1).savedBytes());
            work(engine, ~seed);
            work(rocks, ~seed);
            assertThat(rows(engine)).isEqualTo(rows(rocks));

            for (Engine copy : List.of(restored, loaded(file(early)), loaded(file(early, null)))) {
                assertThat(rows(copy)).isEqualTo(earlyRows);
                assertThat(sizes(copy)).isEqualTo(earlySizes);
                work(copy, ~seed);
                assertThat(sizes(copy)).isEqualTo(sizes(engine));
                assertThat(hashes(copy)).isEqualTo(hashes(rocks));
            }
            assertThat(firstCopy(rocks).deltas().savedBytes())
                    .isEqualTo(engine.deltas().ofTenant(0).savedBytes());
            rocks.restore(file(early));
            assertThat(rows(rocks)).isEqualTo(earlyRows);
        }
    }

    /** Writes the rows as a standby does. */
    private static Engine firstCopy(Engine source) {
        Engine copy = new MemoryEngine();
        try (var loader = new HistoryLoader(copy)) {
            source.list(Keyspace.HISTORY, FIRST, null, row -> Map.entry(row.key(), row.value()))
                    .forEach(row -> loader.row(row.getKey(), row.getValue()));
            loader.end(CompactionState.of(source));
        }
        return copy;
    }

    @Test
    void sizes_and_snapshots_show_deltas() {
        var member = new MemoryEngine();
        Path file = directory.resolve(SnapshotFileFormat.FILE);
        update(member, "k", 200, 10_000);

        SnapshotFileFormat.writer(member).begin(directory).run();

        assertThat(SnapshotFile.open(file).isEncoded()).isTrue();
        assertThat(
                        List.of(
                                member.sizeBytes(),
                                member.defaultBytes(),
                                member.snapshotBytes(),
                                file.toFile().length()))
                .allMatch(bytes -> bytes < 200_000);
    }

    @Test
    void neither_writing_nor_loading_takes_the_expanded_size() {
        update(engine, "k", 1000, 30_000);

        Engine copy = loaded(file(engine.snapshot(), null));

        assertThat(engine.nativeMemoryBytes()).isLessThan(5 << 20);
        assertThat(((MemoryEngine) copy).state().slabs().begun()).isLessThan(6);
    }

    @Test
    void a_snapshot_keeps_its_rows_while_they_become_deltas() {
        for (int key = 0; key < 50; key++) {
            update(engine, "k" + key, 3, 5000);
        }
        Snapshot state = engine.snapshot();
        List<Object> expected = rows(state);
        long size = engine.sizeBytes();
        var writer =
                CompletableFuture.runAsync(
                        () -> {
                            for (int key = 0; key < 40; key++) {
                                update(engine, "k" + key, 40, 5000);
                            }
                            write(
                                    engine,
                                    txn ->
                                            txn.deleteRange(
                                                    copyFromUtf8("k"),
                                                    copyFromUtf8("l"),
                                                    deleted -> {}));
                            compact(engine);
                        });
        for (boolean last = false; !last; ) {
            last = writer.isDone();
            Engine copy = loaded(file(state));
            assertThat(rows(state)).isEqualTo(expected).isEqualTo(rows(copy));
            assertThat(copy.sizeBytes()).isEqualTo(size);
        }
        writer.join();
        assertThat(engine.deltas().savedBytes()).isZero();
    }

    @Test
    void a_slow_snapshot_is_charged_for_its_bases_but_not_for_superseded_values() {
        update(engine, "k", 1, 30_000);
        try (Snapshot slow = engine.slowSnapshot(() -> {})) {
            update(engine, "k", 1000, 30_000);
            assertThat(engine.oldStatesBytes()).isBetween(1L, 100_000L);

            compact(engine);

            assertThat(engine.oldStatesBytes()).isGreaterThan(Slabs.SLAB_BYTES);
            assertThat(slow.get(Keyspace.LATEST, new byte[] {'k'}).length).isGreaterThan(29_000);
        }
    }

    /** A standby that begins its first copy again does that. */
    @Test
    void a_version_outlives_the_row_of_its_base() {
        update(engine, "k", 3, 5000);
        byte[] second = engine.get(Keyspace.HISTORY, revision(3));

        commit(engine, batch -> HistoryRows.delete(batch, revision(4), new byte[] {'k'}));

        assertThat(engine.get(Keyspace.HISTORY, revision(3))).isEqualTo(second);
        assertThat(rows(loaded(file(engine.snapshot())))).isEqualTo(rows(engine));
    }

    @Test
    void a_removed_tenant_leaves_no_savings() {
        commit(engine, batch -> TenantUsage.begin(batch, 1));
        update(part(engine, 1), "k", 300, 3000);
        commit(engine, batch -> TenantUsage.end(batch, 1));

        while (TenantSweep.step(engine)) {
            assertThat(part(engine, 1).sizeBytes()).isZero();
        }

        assertThat(List.of(engine.sizeBytes(), engine.deltas().savedBytes())).containsOnly(0L);
    }

    @Test
    void a_flipped_bit_fails_reads_hashes_and_snapshots() {
        update(engine, "k", 3, 5000);
        Object stored = engine.state().root(Keyspace.HISTORY).stored(revision(2));

        ((byte[]) Version.delta(stored).stored())[14] ^= 1;

        assertThatThrownBy(() -> engine.get(Keyspace.HISTORY, revision(2)))
                .isInstanceOf(EngineException.class);
        assertThatThrownBy(() -> new MvccStore(engine).hasher().at(0))
                .isInstanceOf(EngineException.class);
        assertThatThrownBy(() -> file(engine.snapshot())).isInstanceOf(EngineException.class);
    }

    @Test
    void a_file_with_a_delta_but_not_its_base_is_corrupt() {
        update(engine, "k", 3, 5000);
        Snapshot state = engine.snapshot();

        SnapshotFile file =
                file(
                        state,
                        (history, receiver) ->
                                ((EncodedHistory) state)
                                        .forEach(
                                                history,
                                                (keyspace, key, form, bytes) -> {
                                                    if (form == Form.DELTA) {
                                                        receiver.row(keyspace, key, form, bytes);
                                                    }
                                                }));

        assertThatThrownBy(() -> loaded(file))
                .isInstanceOf(CorruptSnapshotException.class)
                .hasMessageContaining("no base");
    }

    private static byte[] revision(long main) {
        return HistoryKey.of(main, 0, ChangeKind.PUT);
    }
}
