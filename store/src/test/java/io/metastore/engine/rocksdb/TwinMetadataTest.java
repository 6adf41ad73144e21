package io.metastore.engine.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.Rows;
import io.metastore.engine.Snapshot;
import io.metastore.engine.SnapshotFileFormat;
import io.metastore.engine.TenantBatch;
import io.metastore.engine.TenantRows;
import io.metastore.engine.TenantSnapshot;
import io.metastore.engine.TenantUsage;
import io.metastore.engine.WriteBatch;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A tenant's keys are listed without their values. The metadata of a value are its first two bytes
 * here.
 */
final class TwinMetadataTest {
    @TempDir Path files;

    @BeforeEach
    void write() {
        try (Engine engine = open();
                WriteBatch all = engine.begin()) {
            for (int number = 1; number <= 2; number++) {
                TenantUsage.begin(all, number);
                var batch = new TenantBatch(all, number);
                for (String key : List.of("a", "b", "c")) {
                    byte[] value = bytes(key + number + "v".repeat(2_000));
                    batch.put(Keyspace.HISTORY, bytes(key), value);
                    batch.putShared(Keyspace.LATEST, bytes(key), bytes(key), value);
                }
                batch.delete(Keyspace.LATEST, bytes("c"));
                batch.end();
            }
            all.applied(1, 1);
            all.commit();
        }
    }

    @Test
    void neither_a_list_nor_a_start_needs_the_values() {
        try (Engine engine = open();
                WriteBatch batch = new TenantBatch(engine.begin(), 1)) {
            batch.delete(Keyspace.HISTORY, bytes("a"));
            batch.applied(2, 1);
            batch.commit();
        }

        assertThat(listed()).containsExactly("a1", "b1");
    }

    @Test
    void a_write_does_not_read_the_value_that_it_replaces() {
        try (Engine engine = open();
                WriteBatch batch = new TenantBatch(engine.begin(), 1)) {
            batch.delete(Keyspace.HISTORY, bytes("a"));
            batch.commit();
        }

        try (Engine engine = open();
                WriteBatch batch = new TenantBatch(engine.begin(), 1)) {
            assertThat(batch.getMetadata(Keyspace.LATEST, bytes("b"))).isEqualTo(bytes("b1"));
            batch.put(Keyspace.LATEST, bytes("a"), bytes("a2"));
            batch.commit();
        }

        assertThat(listed()).containsExactly("a2", "b1");
    }

    @Test
    void the_lease_of_each_tenant_is_read_from_the_database_once() {
        byte[] lease = new byte[Long.BYTES];
        try (Engine engine = open()) {
            for (int tenant = 0; tenant <= 2; tenant++) {
                try (WriteBatch batch = TenantRows.batch(engine.begin(), tenant)) {
                    batch.put(Keyspace.LEASE, lease, bytes("of " + tenant));
                    batch.commit();
                }
            }

            for (int tenant = 0; tenant <= 2; tenant++) {
                try (WriteBatch batch = TenantRows.batch(engine.begin(), tenant)) {
                    assertThat(batch.get(Keyspace.LEASE, lease))
                            .isEqualTo(bytes("of " + tenant))
                            .isSameAs(batch.get(Keyspace.LEASE, lease));
                }
            }
        }
    }

    @Test
    void a_state_from_a_snapshot_file_has_them() throws Exception {
        Path file = Files.createDirectory(files.resolve("file"));
        try (Engine engine = open()) {
            SnapshotFileFormat.writer(engine).begin(file).run();
            engine.restore(new SnapshotFileFormat().open(file));
        }

        assertThat(listed()).containsExactly("a1", "b1");
    }

    @Test
    void they_are_built_anew_after_an_earlier_release_has_applied_entries() {
        changeOnlyTheRows(2);

        assertThat(listed()).containsExactly("b7", "d7");
        verify();
    }

    @Test
    void a_check_finds_wrong_ones() {
        changeOnlyTheRows(1);

        assertThatThrownBy(this::verify).hasMessageContaining("does not match its row");
    }

    private void changeOnlyTheRows(long appliedIndex) {
        try (RocksDbEngine engine = open()) {
            Database database = engine.enter();
            try (var writes = new BulkWrites(database)) {
                var latest = database.family(Keyspace.TENANT_LATEST);
                writes.delete(latest, new byte[] {0, 0, 0, 1, 'a'});
                writes.put(latest, new byte[] {0, 0, 0, 1, 'b'}, bytes("b7v"));
                writes.put(latest, new byte[] {0, 0, 0, 1, 'd'}, bytes("d7v"));
                writes.put(
                        database.ownFamily(),
                        CommitMetadata.KEY,
                        new CommitMetadata(appliedIndex, 1, 0).encode());
                writes.write();
            } finally {
                database.leave();
            }
        }
    }

    private List<String> listed() {
        List<String> all = new ArrayList<>();
        try (Engine engine = open();
                Snapshot tenant = new TenantSnapshot(engine.snapshot(), 1);
                Cursor rows =
                        tenant.scanMetadata(
                                Keyspace.LATEST, new byte[0], null, Direction.FORWARD)) {
            while (rows.next()) {
                assertThat(tenant.getMetadata(Keyspace.LATEST, rows.key())).isEqualTo(rows.value());
                all.add(new String(rows.value(), StandardCharsets.US_ASCII));
            }
            assertThat(tenant.count(Keyspace.LATEST, bytes("a"), null)).isEqualTo(all.size());
        }
        return all;
    }

    private void verify() {
        try (var inspection =
                RocksDbInspection.open(files.resolve("state"), MemoryBudget.BYTES_MIN)) {
            inspection.verifyMetadata(Rows::metadata);
        }
    }

    private RocksDbEngine open() {
        return RocksDbEngine.open(
                files.resolve("state"), MemoryBudget.BYTES_MIN, Rows::metadata, CacheLimits.NONE);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
