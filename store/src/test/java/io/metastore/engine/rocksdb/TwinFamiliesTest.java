package io.metastore.engine.rocksdb;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.Rows;
import io.metastore.engine.Snapshot;
import io.metastore.engine.SnapshotFileFormat;
import io.metastore.engine.SnapshotSource;
import io.metastore.engine.TenantBatch;
import io.metastore.engine.TenantSweep;
import io.metastore.engine.TenantUsage;
import io.metastore.engine.WriteBatch;
import io.metastore.engine.memory.MemoryEngine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;

/** The families of tenants come with the first one, because earlier releases cannot open them. */
class TwinFamiliesTest {
    private static final List<String> OF_EARLIER_RELEASES =
            List.of(
                    "default",
                    "latest",
                    "history",
                    "index",
                    "lease",
                    "auth",
                    "member",
                    "meta",
                    "summaries");
    private static final byte[] KEY = {7};
    private static final byte[] VALUE = new byte[5_000];

    @TempDir Path files;

    @Test
    void nothing_but_a_tenant_creates_them() throws Exception {
        try (RocksDbEngine engine = open("one")) {
            write(engine, false);
            assertThat(engine.get(Keyspace.TENANT_LATEST, KEY)).isNull();
            assertThat(engine.count(Keyspace.TENANT_HISTORY, KEY, null)).isZero();
            assertThat(TenantSweep.step(engine)).isFalse();
            engine.flush();
            engine.defragment();
            assertThat(contents(engine)).contains("07=" + "00".repeat(VALUE.length));
        }
        open("one").close();

        assertThat(families("one")).containsExactlyInAnyOrderElementsOf(OF_EARLIER_RELEASES);
    }

    @Test
    void a_snapshot_from_before_the_first_tenant_stays_without_it() {
        try (RocksDbEngine engine = open("one");
                Snapshot before = engine.snapshot()) {
            List<String> empty = Rows.of(before).all();

            write(engine, true);

            assertThat(Rows.of(before).all()).isEqualTo(empty);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void a_state_replaces_one_of_the_other_kind_in_both_formats(boolean tenant) throws Exception {
        Path checkpoint = Files.createDirectory(files.resolve("checkpoint"));
        Path file = Files.createDirectory(files.resolve("file"));
        List<String> expected;
        try (RocksDbEngine engine = open("one")) {
            write(engine, tenant);
            expected = contents(engine);
            engine.snapshots().begin(checkpoint).run();
        }
        try (Engine memory = new MemoryEngine()) {
            memory.restore(new CheckpointFormat().open(checkpoint));
            assertThat(contents(memory)).isEqualTo(expected);
            SnapshotFileFormat.writer(memory).begin(file).run();
        }

        for (SnapshotSource source :
                List.of(
                        new CheckpointFormat().open(checkpoint),
                        new SnapshotFileFormat().open(file))) {
            try (Engine other = open("two")) {
                write(other, !tenant);
                other.restore(source);
            }
            try (Engine other = open("two")) {
                assertThat(contents(other)).isEqualTo(expected);
            }
            assertThat(families("two")).hasSize(OF_EARLIER_RELEASES.size() + (tenant ? 6 : 0));
        }
    }

    private static void write(Engine engine, boolean tenant) {
        try (WriteBatch all = engine.begin()) {
            if (tenant) {
                TenantUsage.begin(all, 1);
            }
            WriteBatch batch = tenant ? new TenantBatch(all, 1) : all;
            batch.put(Keyspace.HISTORY, KEY, VALUE);
            batch.putShared(Keyspace.LATEST, KEY, KEY, VALUE);
            batch.applied(1, 1);
            batch.commit();
        }
    }

    private List<String> families(String name) throws Exception {
        try (var found =
                        Files.find(
                                files.resolve(name), 2, (file, any) -> file.endsWith("CURRENT"));
                var options = new Options()) {
            List<Path> databases = found.map(Path::getParent).toList();
            assertThat(databases).hasSize(1);
            return RocksDB.listColumnFamilies(options, databases.get(0).toString()).stream()
                    .map(family -> new String(family, US_ASCII))
                    .toList();
        }
    }

    private static List<String> contents(Engine engine) {
        try (Snapshot state = engine.snapshot()) {
            return Rows.of(state).all();
        }
    }

    private RocksDbEngine open(String name) {
        return RocksDbEngine.open(files.resolve(name), MemoryBudget.BYTES_MIN, Rows::metadata);
    }
}
