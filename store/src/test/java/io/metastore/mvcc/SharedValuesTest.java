package io.metastore.mvcc;

import static io.metastore.mvcc.StoreFixture.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Engine;
import io.metastore.engine.EngineException;
import io.metastore.engine.Keyspace;
import io.metastore.engine.WriteBatch;
import io.metastore.engine.memory.MemoryEngine;
import io.metastore.engine.rocksdb.CheckpointFormat;
import io.metastore.engine.rocksdb.RocksDbEngine;
import io.metastore.engine.rocksdb.RocksDbInspection;
import io.metastore.mvcc.row.ChangeKind;
import io.metastore.mvcc.row.HistoryKey;
import io.metastore.mvcc.row.KeyMetadata;
import io.metastore.mvcc.row.Records;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** RocksDB stores large values once, and nobody sees a difference. */
@Tag("slow")
final class SharedValuesTest {
    private static final int VALUE_BYTES = 2_000;
    private static final long MEMORY_BYTES = 64 << 20;

    private final Random random = new Random(1);
    @TempDir Path directory;
    private RocksDbEngine engine;
    private MvccStore store;

    @BeforeEach
    void open() {
        engine = RocksDbEngine.open(directory.resolve("state"), MEMORY_BYTES, KeyMetadata::ofRow);
        store = new MvccStore(engine);
    }

    @AfterEach
    void close() {
        engine.close();
    }

    @Test
    void values_are_stored_once_after_a_defragmentation() {
        int keys = 600;
        for (int key = 0; key < keys; key++) {
            putTwice("k" + key);
        }
        engine.defragment();
        assertThat(engine.sizeBytes()).isGreaterThan(2L * keys * VALUE_BYTES);
        var before = store.hasher().ofState();

        store.defragment();

        assertThat(engine.sizeBytes()).isLessThan(keys * VALUE_BYTES * 6L / 5);
        assertThat(store.hasher().ofState()).isEqualTo(before);
    }

    @Test
    void a_put_writes_one_copy() {
        put("k");

        try (Cursor rows = engine.scan(Keyspace.LATEST, new byte[0], null, Direction.FORWARD)) {
            assertThat(rows.next()).isTrue();
            assertThat(rows.isWorthSharing()).isFalse();
            assertThat(rows.valueBytes()).isGreaterThan(VALUE_BYTES);
        }
    }

    @Test
    void both_engines_their_snapshots_and_the_check_see_the_same_rows() throws IOException {
        StoreFixture memory = new StoreFixture();
        for (int i = 1; i <= 400; i++) {
            Consumer<WriteTxn> change = change();
            assertThat(write(change).changes()).isEqualTo(memory.write(change));
            if (i % 80 == 0) {
                long revision = store.revision() - random.nextInt(5);
                memory.compactFully(revision);
                compact(revision);
            }
            if (i == 50) {
                storeTwice();
            }
            if (i == 60) {
                store.defragment();
            }
        }
        var expected = memory.store.hasher().ofState();
        Path snapshot = Files.createDirectory(directory.resolve("snapshot"));
        engine.snapshots().begin(snapshot).run();
        engine.close();
        try (var check = RocksDbInspection.open(directory.resolve("state"), MEMORY_BYTES)) {
            check.verifyMetadata(KeyMetadata::ofRow);
        }
        open();
        var copy = new MemoryEngine();
        copy.restore(new CheckpointFormat().open(snapshot));

        assertThat(store.hasher().ofState()).isEqualTo(expected);
        assertThat(new MvccStore(copy).hasher().ofState()).isEqualTo(expected);
    }

    @Test
    void a_key_that_is_written_during_a_defragmentation_keeps_its_new_value() {
        putTwice("replaced");
        putTwice("deleted");
        Engine busy =
                (Engine)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {Engine.class},
                                (proxy, method, arguments) -> {
                                    if (method.getName().equals("begin")) {
                                        write(txn -> txn.put(bytes("replaced"), bytes("new"), 0));
                                        write(txn -> delete(txn, bytes("deleted")));
                                    }
                                    return method.invoke(engine, arguments);
                                });

        new MvccStore(busy).defragment();

        assertThat(Records.parse(Objects.requireNonNull(latest("replaced"))).getValue())
                .isEqualTo(bytes("new"));
        assertThat(latest("deleted")).isNull();
    }

    @Test
    void a_value_that_the_history_lacks_is_neither_read_nor_dropped() {
        putTwice("twice");
        put("once");
        try (WriteBatch batch = engine.begin()) {
            batch.delete(Keyspace.HISTORY, HistoryKey.of(2, 0, ChangeKind.PUT));
            batch.delete(Keyspace.HISTORY, HistoryKey.of(3, 0, ChangeKind.PUT));
            batch.commit();
        }

        assertThatThrownBy(() -> latest("once")).isInstanceOf(EngineException.class);
        assertThatThrownBy(store::defragment).isInstanceOf(EngineException.class);
        assertThat(latest("twice")).hasSizeGreaterThan(VALUE_BYTES);
    }

    @Test
    void a_list_of_keys_reads_no_value() {
        put("a");
        put("b");
        put("a");
        var all = RangeRequest.newBuilder().setKey(bytes("a")).setRangeEnd(bytes("z")).build();
        List<KeyValue> expected =
                range(all).stream().map(kv -> kv.toBuilder().clearValue().build()).toList();
        try (WriteBatch batch = engine.begin()) {
            batch.delete(Keyspace.HISTORY, HistoryKey.of(3, 0, ChangeKind.PUT));
            batch.commit();
        }

        assertThatThrownBy(() -> range(all)).isInstanceOf(EngineException.class);
        assertThat(range(all.toBuilder().setKeysOnly(true).build())).hasSize(2).isEqualTo(expected);
    }

    private List<KeyValue> range(RangeRequest request) {
        try (ReadTxn txn = store.read()) {
            return txn.range(request, bytes -> {}).getKvsList();
        }
    }

    private byte @Nullable [] latest(String key) {
        return engine.get(Keyspace.LATEST, bytes(key).toByteArray());
    }

    private Consumer<WriteTxn> change() {
        ByteString key = bytes("k" + random.nextInt(30));
        ByteString value = value(random.nextInt(VALUE_BYTES));
        return switch (random.nextInt(8)) {
            case 0 -> txn -> txn.deleteRange(key, key.concat(bytes("5")), deleted -> {});
            case 1 ->
                    txn -> {
                        txn.put(key, value, 0);
                        delete(txn, key);
                        txn.put(key, value, 0);
                    };
            default -> txn -> txn.put(key, value, 0);
        };
    }

    private static void delete(WriteTxn txn, ByteString key) {
        txn.deleteRange(key, ByteString.EMPTY, deleted -> {});
    }

    private ByteString value(int bytes) {
        byte[] value = new byte[bytes];
        random.nextBytes(value);
        return ByteString.copyFrom(value);
    }

    private void put(String key) {
        write(txn -> txn.put(bytes(key), value(VALUE_BYTES), 0));
    }

    /** As a release before 0.3.0 has written it, or a snapshot of the memory engine. */
    private void putTwice(String key) {
        put(key);
        storeTwice(bytes(key).toByteArray());
    }

    private void storeTwice() {
        engine.list(Keyspace.LATEST, new byte[0], null, Cursor::key).forEach(this::storeTwice);
    }

    private void storeTwice(byte[] key) {
        try (WriteBatch batch = engine.begin()) {
            batch.put(
                    Keyspace.LATEST, key, Objects.requireNonNull(batch.get(Keyspace.LATEST, key)));
            batch.commit();
        }
    }

    private WriteTxn write(Consumer<WriteTxn> change) {
        try (WriteBatch batch = engine.begin()) {
            WriteTxn txn = store.write(batch);
            change.accept(txn);
            txn.end();
            batch.commit();
            return txn;
        }
    }

    private void compact(long revision) {
        try (WriteBatch batch = engine.begin()) {
            store.compact(batch, revision);
            batch.commit();
        }
        var compactor = new Compactor(store, 30);
        while (compactor.step()) {
            // The last step says so.
        }
    }
}
