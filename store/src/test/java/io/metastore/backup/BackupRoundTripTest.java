package io.metastore.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.metastore.Seeds;
import io.metastore.alarm.AlarmRows;
import io.metastore.alarm.AlarmStore;
import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.backup.format.StoredLease;
import io.metastore.bbolt.BoltCursor;
import io.metastore.bbolt.BoltReader;
import io.metastore.bbolt.BoltWriter;
import io.metastore.disk.BackupDigest;
import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.Snapshot;
import io.metastore.engine.WriteBatch;
import io.metastore.engine.memory.MemoryEngine;
import io.metastore.lease.LeaseRows;
import io.metastore.lease.LeaseStore;
import io.metastore.mvcc.CompactionState;
import io.metastore.mvcc.MvccStore;
import io.metastore.mvcc.TimeReader;
import io.metastore.mvcc.TimeWriter;
import io.metastore.mvcc.WriteTxn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

final class BackupRoundTripTest {
    @TempDir private Path directory;

    @Test
    @Tag("seeded")
    void loaded_state_has_the_rows_of_the_one_backed_up(TestInfo test) {
        Set<Boolean> unfinishedCompactions = new HashSet<>();
        Seeds seeds = Seeds.of(test, 30);
        seeds.forEach(
                seed -> {
                    Engine engine = States.random(seed);
                    Path file = directory.resolve("seed-" + seed);

                    States.back(engine, file);
                    Engine loaded = States.load(file);

                    for (Keyspace keyspace :
                            new Keyspace[] {Keyspace.HISTORY, Keyspace.LATEST, Keyspace.INDEX}) {
                        assertThat(States.rows(loaded, keyspace))
                                .as("%s", keyspace)
                                .isEqualTo(States.rows(engine, keyspace))
                                .isNotEmpty();
                    }
                    CompactionState compaction = CompactionState.of(engine);
                    assertThat(CompactionState.of(loaded)).isEqualTo(compaction);
                    assertThat(new MvccStore(loaded).revision())
                            .isEqualTo(new MvccStore(engine).revision());
                    assertThat(LeaseRows.attachedKeys(loaded, States.LEASE))
                            .containsExactlyElementsOf(
                                    LeaseRows.attachedKeys(engine, States.LEASE));
                    assertThat(status(file).totalKeys())
                            .isEqualTo(States.rows(engine, Keyspace.LATEST).size());
                    unfinishedCompactions.add(compaction.scheduled() != compaction.finished());
                });
        if (seeds.areEnough()) {
            assertThat(unfinishedCompactions).containsExactlyInAnyOrder(true, false);
        }
    }

    @Test
    void times_survive_and_do_not_pass_to_revisions_that_are_added_without_one() {
        Engine engine = new MemoryEngine();
        LongStream.rangeClosed(2, 300).forEach(revision -> putAt(engine, 1_000 + revision));
        Path file = directory.resolve("file");
        States.back(engine, file);

        Engine loaded = States.load(file);
        assertThat(new TimeReader(loaded).revisionAt(2_000, 2_000).getRevision()).isEqualTo(300);
        RevisionBump.apply(loaded, new RestoreOptions(false, 100));
        putAt(loaded, 3_000);

        var times = new TimeReader(loaded);
        assertThat(LongStream.rangeClosed(2, 300)).allMatch(r -> times.secondOf(r) == 1_000 + r);
        assertThat(times.secondOf(400)).isZero();
        assertThat(times.secondOf(401)).isEqualTo(3_000);
        assertThat(times.revisionAt(1_100, 3_000).getCompacted()).isTrue();
    }

    private static void putAt(Engine engine, long second) {
        var store = new MvccStore(engine);
        long before = store.revision();
        try (WriteBatch batch = engine.begin()) {
            WriteTxn txn = store.write(batch);
            txn.put(ByteString.copyFromUtf8("a"), ByteString.EMPTY, 0);
            txn.end();
            TimeWriter.record(batch, before, second);
            batch.commit();
        }
    }

    @Test
    void lease_goes_on_with_the_time_it_had_left() {
        Path file = directory.resolve("file");
        States.back(States.random(1), file);

        Engine loaded = States.load(file);

        long millisUsed = 399;
        assertThat(LeaseRows.find(loaded, States.LEASE).remainingMillis(0))
                .isBetween(600_000 - millisUsed, 600_000L);
        assertThat(LeaseRows.find(loaded, -1).ttlSeconds()).isEqualTo(5);
    }

    @Test
    void etcd_finds_no_time_left_by_which_it_would_renew_a_lease() throws IOException {
        Path file = directory.resolve("file");
        States.back(States.random(1), file);

        try (BoltReader database = BoltReader.open(file)) {
            BoltCursor rows = database.bucket(Buckets.LEASE).rows();
            assertThat(rows.next()).isTrue();
            assertThat(StoredLease.parseFrom(rows.value()).getRemainingTtlSeconds()).isZero();
        }
    }

    @Test
    void lease_past_its_expiry_does_not_start_over() {
        Engine engine = States.random(1);
        try (WriteBatch batch = engine.begin()) {
            new LeaseStore(engine).write(batch).moveClock(1_000_000);
            batch.commit();
        }
        Path file = directory.resolve("file");
        States.back(engine, file);

        assertThat(LeaseRows.find(States.load(file), States.LEASE).remainingMillis(0))
                .isEqualTo(1000);
    }

    @Test
    void alarms_and_records_of_authentication_survive() {
        Engine engine = new MemoryEngine();
        AlarmMember alarm =
                AlarmMember.newBuilder().setMemberID(-5).setAlarm(AlarmType.CORRUPT).build();
        try (WriteBatch batch = engine.begin()) {
            new AlarmStore(engine).raise(batch, alarm);
            for (String key : new String[] {"auth/authEnabled", "authRoles/a/b", "authUsers/c"}) {
                batch.put(Keyspace.AUTH, key.getBytes(UTF_8), key.getBytes(UTF_8));
            }
            batch.commit();
        }
        Path file = directory.resolve("file");
        States.back(engine, file);

        Engine loaded = States.load(file);

        assertThat(AlarmRows.all(loaded)).containsExactly(alarm);
        assertThat(States.rows(loaded, Keyspace.AUTH))
                .isEqualTo(States.rows(engine, Keyspace.AUTH))
                .hasSize(3);
    }

    @Test
    void empty_state_survives() {
        Path file = directory.resolve("file");
        States.back(new MemoryEngine(), file);

        Engine loaded = States.load(file);

        assertThat(new MvccStore(loaded).revision()).isEqualTo(1);
        assertThat(CompactionState.of(loaded)).isEqualTo(CompactionState.NEVER);
        assertThat(status(file)).matches(s -> s.revision() == 0 && s.totalKeys() == 0);
    }

    /** etcd does not start with a schema or a cluster version that is newer than itself. */
    @Test
    void no_version_in_the_file_keeps_an_older_etcd_from_starting() {
        Path file = directory.resolve("file");
        States.back(States.random(1), file);

        assertThat(status(file).storageVersion()).isEqualTo("3.6.0");
        try (BoltReader database = BoltReader.open(file)) {
            assertThat(database.bucket(Buckets.CLUSTER).rows().next()).isFalse();
        }
    }

    @Test
    void size_is_known_before_a_byte_is_written() throws IOException {
        Engine engine = States.random(3);
        Path file = directory.resolve("file");
        States.back(engine, file);

        try (Snapshot snapshot = engine.snapshot()) {
            assertThat(BackupWriter.of(snapshot).databaseBytes())
                    .isEqualTo(Files.size(file) - BackupDigest.BYTES);
        }
    }

    @Test
    void changed_byte_is_found_by_the_digest() throws IOException {
        Path file = directory.resolve("file");
        States.back(States.random(3), file);
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);

        assertThatThrownBy(() -> States.load(file))
                .isInstanceOf(CorruptBackupException.class)
                .hasMessageContaining(file + ": expected sha256");
    }

    @Test
    void the_digest_is_blamed_for_a_page_that_cannot_be_read() throws IOException {
        Path file = directory.resolve("file");
        States.back(States.random(3), file);
        byte[] bytes = Files.readAllBytes(file);
        // The first page after the head of the file is the root of the alarms.
        bytes[3 * BoltWriter.PAGE_BYTES] ^= 1;
        Files.write(file, bytes);

        try (BackupReader reader = BackupReader.open(file)) {
            assertThatThrownBy(() -> reader.load(new MemoryEngine(), new RestoreOptions(true, 0)))
                    .hasMessageContaining("has the number of page");
        }
        assertThatThrownBy(() -> States.load(file))
                .isInstanceOf(CorruptBackupException.class)
                .hasMessageContaining(file + ": expected sha256");
    }

    @Test
    void database_without_a_digest_is_loaded_only_when_asked_for() throws IOException {
        Engine engine = States.random(3);
        Path file = directory.resolve("file");
        States.back(engine, file);
        byte[] bytes = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(bytes, bytes.length - BackupDigest.BYTES));

        assertThatThrownBy(() -> States.load(file))
                .isInstanceOf(CorruptBackupException.class)
                .hasMessageContaining("snapshot missing hash but --skip-hash-check=false");
        Engine loaded = new MemoryEngine();
        try (BackupReader reader = BackupReader.open(file)) {
            reader.load(loaded, new RestoreOptions(true, 0));
        }
        assertThat(States.rows(loaded, Keyspace.HISTORY))
                .isEqualTo(States.rows(engine, Keyspace.HISTORY));
    }

    @Test
    void bump_and_mark_go_together() {
        assertThatIllegalArgumentException().isThrownBy(() -> new RestoreOptions(false, -1));
    }

    private static BackupStatus status(Path file) {
        try (BackupReader reader = BackupReader.open(file)) {
            return reader.status();
        }
    }
}
