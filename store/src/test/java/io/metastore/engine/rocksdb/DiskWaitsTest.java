package io.metastore.engine.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.LongScanException;
import io.metastore.engine.Snapshot;
import io.metastore.engine.WriteBatch;
import io.metastore.mvcc.row.KeyMetadata;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

final class DiskWaitsTest {
    private static final byte[] KEY = {1};
    private static final byte[] VALUE = {2, 3};

    @Test
    void a_few_slow_reads_are_no_slow_disk_and_a_fast_one_is_noticed_again() {
        var waits = new DiskWaits();
        for (int i = 1; i <= 200; i++) {
            waits.missed(i % 20 == 0 ? 5_000_000 : 20_000);
            assertThat(waits.areCommon()).isFalse();
        }

        IntStream.range(0, 10).forEach(i -> waits.missed(1_000_000));
        assertThat(waits.areCommon()).isTrue();

        IntStream.range(0, 50).forEach(i -> waits.missed(20_000));
        assertThat(waits.areCommon()).isFalse();
    }

    @Test
    void an_event_loop_reads_only_from_the_cache_while_the_disk_is_slow(@TempDir Path directory) {
        try (var engine = RocksDbEngine.open(directory, 64 << 20, KeyMetadata::ofRow)) {
            try (WriteBatch batch = engine.begin()) {
                batch.put(Keyspace.LEASE, KEY, VALUE);
                batch.commit();
            }
            engine.flush();
            Database database = engine.enter();
            IntStream.range(0, 100).forEach(i -> database.diskWaits.missed(1_000_000));
            database.leave();

            assertThat(engine.waitsForDisk()).isTrue();
            try (Snapshot brief = engine.briefSnapshot();
                    Cursor rows = brief.scan(Keyspace.LEASE, KEY, null, Direction.FORWARD)) {
                assertThatThrownBy(() -> brief.get(Keyspace.LEASE, KEY))
                        .isInstanceOf(LongScanException.class);
                assertThatThrownBy(rows::next).isInstanceOf(LongScanException.class);

                assertThat(engine.get(Keyspace.LEASE, KEY)).isEqualTo(VALUE);
                assertThat(brief.get(Keyspace.LEASE, KEY)).isEqualTo(VALUE);
            }
        }
    }

    @Test
    void a_stall_counts_before_any_read_has_ended(@TempDir Path directory) {
        try (var engine = RocksDbEngine.open(directory, 64 << 20, KeyMetadata::ofRow)) {
            engine.setDiskStalls(true);
            assertThat(engine.waitsForDisk()).isTrue();
            engine.setDiskStalls(false);
            assertThat(engine.waitsForDisk()).isFalse();
        }
    }

    @Test
    void an_event_loop_that_meets_a_commit_does_not_read_meta_from_the_disk(@TempDir Path directory)
            throws RocksDBException {
        try (var engine = RocksDbEngine.open(directory, 64 << 20, KeyMetadata::ofRow)) {
            try (WriteBatch batch = engine.begin()) {
                batch.put(Keyspace.META, KEY, VALUE);
                batch.commit();
            }
            engine.flush();
            Database database = engine.enter();
            // A write that is not published yet.
            database.rocks().put(database.family(Keyspace.LEASE), KEY, VALUE);
            database.leave();

            try (Snapshot brief = engine.briefSnapshot()) {
                assertThatThrownBy(() -> brief.get(Keyspace.META, KEY))
                        .isInstanceOf(LongScanException.class);
            }
        }
    }
}
