package io.metastore.engine.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.Rows;
import io.metastore.engine.WriteBatch;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Space of rows that are gone comes back. */
@Tag("slow")
class SpaceTest {
    private static final int ROWS = 40_000;
    private static final int ROWS_PER_BATCH = 1_000;
    private static final int VALUE_BYTES = 500;

    private final Random random = new Random(1);
    @TempDir Path directory;
    private RocksDbEngine engine;

    @BeforeEach
    void open() {
        engine = RocksDbEngine.open(directory, MemoryBudget.BYTES_MIN, Rows::metadata);
    }

    private void fillAndMerge() {
        fill(ROWS);
        engine.defragment();
    }

    private void fill(int rows) {
        for (int first = 0; first < rows; first += ROWS_PER_BATCH) {
            try (WriteBatch batch = engine.begin()) {
                for (int row = first; row < first + ROWS_PER_BATCH; row++) {
                    byte[] value = new byte[VALUE_BYTES];
                    random.nextBytes(value);
                    batch.put(Keyspace.HISTORY, key(row), value);
                }
                batch.commit();
            }
        }
    }

    @AfterEach
    void close() {
        engine.close();
    }

    @Test
    void it_comes_back_by_itself_after_deletions_that_were_flushed() throws InterruptedException {
        fillAndMerge();
        long before = engine.sizeBytes();
        assertThat(before).isGreaterThan((long) ROWS * VALUE_BYTES);
        deleteNineOfTen();
        engine.flush();

        while (engine.sizeBytes() > before / 4) {
            TimeUnit.MILLISECONDS.sleep(20);
        }

        assertThat(remaining()).isEqualTo(ROWS / 10);
    }

    @Test
    void it_comes_back_in_a_store_that_has_never_been_merged() throws InterruptedException {
        fill(ROWS / 10);
        engine.flush();
        long before = engine.sizeBytes();
        try (WriteBatch batch = engine.begin()) {
            for (int row = 1; row < ROWS / 10; row++) {
                batch.delete(Keyspace.HISTORY, key(row));
            }
            batch.commit();
        }

        engine.flush();

        for (int waits = 0; waits < 6000 && engine.sizeBytes() > before / 4; waits++) {
            TimeUnit.MILLISECONDS.sleep(20);
        }
        assertThat(engine.sizeBytes()).isLessThanOrEqualTo(before / 4);
        assertThat(remaining()).isOne();
    }

    @Test
    void the_engine_can_be_closed_and_opened_while_it_comes_back() {
        fillAndMerge();
        deleteNineOfTen();
        engine.flush();

        engine.close();
        open();

        assertThat(remaining()).isEqualTo(ROWS / 10);
    }

    @Test
    void a_few_deletions_cause_no_merge_of_the_history() throws InterruptedException {
        fillAndMerge();
        long before = engine.sizeBytes();
        try (WriteBatch batch = engine.begin()) {
            for (int row = 0; row < ROWS; row += 20) {
                batch.delete(Keyspace.HISTORY, key(row));
            }
            batch.commit();
        }

        engine.flush();
        // A merge of so little would be over.
        TimeUnit.MILLISECONDS.sleep(300);

        assertThat(engine.sizeBytes()).isGreaterThanOrEqualTo(before);
        assertThat(engine.sizeInUseBytes()).isBetween(before * 90 / 100, before * 97 / 100);
    }

    @Test
    void size_in_use_goes_down_with_deletions_before_the_space_is_back() {
        fillAndMerge();
        long before = engine.sizeInUseBytes();
        try (Cursor reader = scan()) {
            assertThat(reader.next()).isTrue();
            deleteNineOfTen();
            engine.flush();

            assertThat(engine.sizeInUseBytes()).isLessThan(before * 3 / 4);
        }
        engine.defragment();
        assertThat(engine.sizeBytes()).isLessThan(before / 4);
        assertThat(engine.sizeInUseBytes()).isGreaterThan(engine.sizeBytes() / 2);
    }

    private void deleteNineOfTen() {
        for (int first = 0; first < ROWS; first += ROWS_PER_BATCH) {
            try (WriteBatch batch = engine.begin()) {
                for (int row = first; row < first + ROWS_PER_BATCH; row++) {
                    if (row % 10 != 0) {
                        batch.delete(Keyspace.HISTORY, key(row));
                    }
                }
                batch.commit();
            }
        }
    }

    private int remaining() {
        int rows = 0;
        try (Cursor cursor = scan()) {
            while (cursor.next()) {
                rows++;
            }
        }
        return rows;
    }

    private Cursor scan() {
        return engine.scan(Keyspace.HISTORY, new byte[0], null, Direction.FORWARD);
    }

    private static byte[] key(int row) {
        return ByteBuffer.allocate(Long.BYTES).putLong(row).array();
    }
}
