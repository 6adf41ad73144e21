package io.metastore.engine.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Eventually;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.Rows;
import io.metastore.engine.WriteBatch;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class MemoryBudgetTest {
    private static final long SLACK_BYTES = 4L << 20;

    @Test
    void nothing_said_means_a_share_of_the_machine_and_little_means_the_least() {
        assertThat(MemoryBudget.resolve(1)).isEqualTo(MemoryBudget.BYTES_MIN);
        assertThat(MemoryBudget.resolve(1L << 40)).isEqualTo(1L << 40);
        assertThat(MemoryBudget.resolve(0)).isGreaterThanOrEqualTo(MemoryBudget.BYTES_MIN);
    }

    @Test
    void a_state_larger_than_the_budget_stays_within_it(@TempDir Path directory) {
        long budget = MemoryBudget.BYTES_MIN;
        Random random = new Random(1);
        try (RocksDbEngine engine = RocksDbEngine.open(directory, budget, Rows::metadata)) {
            for (int batches = 0; batches < 120; batches++) {
                fill(engine, random);
                assertThat(engine.nativeMemoryBytes()).isLessThan(budget + SLACK_BYTES);
            }
            // A merge that ended later would take the blocks of its files out of the cache.
            engine.defragment();
            assertThat(engine.sizeBytes()).isGreaterThan(budget * 3 / 2);
            List<byte[]> keys = scan(engine);
            assertThat(engine.nativeMemoryBytes()).as("after a scan").isLessThan(budget / 2);
            keys.forEach(key -> assertThat(engine.get(Keyspace.HISTORY, key)).isNotNull());
            assertThat(engine.nativeMemoryBytes()).isBetween(budget / 2, budget + SLACK_BYTES);
        }
    }

    /**
     * RocksDB finds the blocks through the parts of the index that are in the cache, and gives up
     * at the first that is not. So the state fits into the cache here, and no part is displaced.
     */
    @ParameterizedTest
    @ValueSource(longs = {MemoryBudget.BYTES_MIN, FamilyOptions.WHOLE_INDEX_BUDGET_BYTES_MIN})
    void the_blocks_of_deleted_files_leave_the_cache(long budget, @TempDir Path directory) {
        long bytes = 32L << 20;
        Random random = new Random(1);
        try (RocksDbEngine engine = RocksDbEngine.open(directory, budget, Rows::metadata)) {
            for (int batches = 0; batches < bytes >> 20; batches++) {
                fill(engine, random);
            }
            // No merge may replace the files while they are read.
            engine.defragment();
            List<byte[]> keys = scan(engine);
            keys.forEach(key -> assertThat(engine.get(Keyspace.HISTORY, key)).isNotNull());
            assertThat(engine.nativeMemoryBytes()).isGreaterThan(bytes * 3 / 4);

            try (WriteBatch batch = engine.begin()) {
                keys.forEach(key -> batch.delete(Keyspace.HISTORY, key));
                batch.commit();
            }
            engine.defragment();
            Eventually.until(
                    "the blocks of deleted files have left the cache",
                    () -> engine.nativeMemoryBytes() < bytes / 2);
        }
    }

    @Test
    void a_large_budget_has_the_filters_of_metadata_on_top_and_a_small_one_within(
            @TempDir Path directory) {
        int keys = 50_000;
        long large = FamilyOptions.WHOLE_INDEX_BUDGET_BYTES_MIN;
        try (RocksDbEngine engine = RocksDbEngine.open(directory, large, Rows::metadata)) {
            try (WriteBatch batch = engine.begin()) {
                for (int key = 0; key < keys; key++) {
                    byte[] row = ByteBuffer.allocate(Long.BYTES).putLong(key).array();
                    batch.put(Keyspace.LATEST, row, row);
                }
                batch.commit();
            }
            engine.flush();
        }

        long filterBytes = keys * 10L / Byte.SIZE;
        assertThat(metadataReaderBytes(directory, large)).isBetween(filterBytes, 2 * filterBytes);
        assertThat(metadataReaderBytes(directory, MemoryBudget.BYTES_MIN))
                .isLessThan(filterBytes / 2);
    }

    private static long metadataReaderBytes(Path directory, long budgetBytes) {
        Path newest = new Generations(directory).present().orElseThrow();
        try (MemoryBudget budget = new MemoryBudget(budgetBytes);
                DatabaseOptions options = new DatabaseOptions(budget)) {
            Database database = Database.openReadOnly(newest, options);
            try {
                return DatabaseMaintenance.metadataReaderBytes(database);
            } finally {
                database.close();
            }
        }
    }

    private static List<byte[]> scan(RocksDbEngine engine) {
        List<byte[]> keys = new ArrayList<>();
        try (Cursor cursor = engine.scan(Keyspace.HISTORY, new byte[0], null, Direction.FORWARD)) {
            while (cursor.next()) {
                assertThat(cursor.key()).hasSize(Long.BYTES);
                keys.add(cursor.key());
            }
        }
        return keys;
    }

    /** One MiB that does not compress. */
    private static void fill(RocksDbEngine engine, Random random) {
        try (WriteBatch batch = engine.begin()) {
            for (int i = 0; i < 16; i++) {
                byte[] value = new byte[64 << 10];
                random.nextBytes(value);
                byte[] key = ByteBuffer.allocate(Long.BYTES).putLong(random.nextLong()).array();
                batch.put(Keyspace.HISTORY, key, value);
            }
            batch.commit();
        }
    }
}
