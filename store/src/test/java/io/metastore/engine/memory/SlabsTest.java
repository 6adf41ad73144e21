package io.metastore.engine.memory;

import static io.metastore.engine.Keyspace.HISTORY;
import static io.metastore.engine.Keyspace.LATEST;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Snapshot;
import io.metastore.engine.SnapshotFile;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class SlabsTest {
    private static final int ROWS = 4000;
    private static final int FEW_SLABS = 5 * Slabs.SLAB_BYTES;

    private final MemoryEngine engine = new MemoryEngine();

    private static byte[] key(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    /** The first ones have the sizes at and beyond the limits. */
    private static byte[] value(int number) {
        int[] sizes = {
            Slabs.VALUE_BYTES_MIN - 1,
            Slabs.VALUE_BYTES_MIN,
            Slabs.VALUE_BYTES_MAX,
            Slabs.VALUE_BYTES_MAX + 1
        };
        var random = new Random(number);
        var value = new byte[number < sizes.length ? sizes[number] : 1000 + random.nextInt(6000)];
        random.nextBytes(value);
        return value;
    }

    private static long bytesOf(IntPredicate numbers) {
        return IntStream.range(0, ROWS).filter(numbers).mapToLong(n -> value(n).length).sum();
    }

    private void fill(boolean commit) {
        try (WriteBatch batch = engine.begin()) {
            for (int number = 0; number < ROWS; number++) {
                byte[] value = value(number);
                batch.put(LATEST, key(number), value);
                batch.put(HISTORY, key(number), value);
            }
            if (commit) {
                batch.commit();
            }
        }
    }

    private void delete(IntPredicate numbers) {
        for (int number : IntStream.range(0, ROWS).filter(numbers).toArray()) {
            try (WriteBatch batch = engine.begin()) {
                batch.delete(LATEST, key(number));
                batch.delete(HISTORY, key(number));
                batch.commit();
            }
        }
    }

    /** Reads each value in every way, and returns the numbers of the rows. */
    private static List<Integer> verified(View view) {
        List<Integer> numbers = new ArrayList<>();
        try (Cursor rows = view.scan(HISTORY, new byte[0], null, Direction.FORWARD)) {
            while (rows.next()) {
                int number = ByteBuffer.wrap(rows.key()).getInt();
                ByteBuffer expected = ByteBuffer.wrap(value(number));
                assertThat(rows.valueBytes()).isEqualTo(expected.remaining());
                assertThat(rows.borrowValue()).isEqualTo(expected);
                assertThat(ByteBuffer.wrap(rows.value())).isEqualTo(expected);
                assertThat(ByteBuffer.wrap(view.get(LATEST, rows.key()))).isEqualTo(expected);
                numbers.add(number);
            }
        }
        return numbers;
    }

    @Test
    void a_value_of_two_rows_leaves_the_heap_once_also_after_a_restore(@TempDir Path directory) {
        long bytes = bytesOf(number -> number != 0 && number != 3);
        fill(true);
        assertThat(engine.nativeMemoryBytes()).isBetween(bytes, bytes + FEW_SLABS);

        try (Snapshot snapshot = engine.snapshot()) {
            SnapshotFile.write(snapshot, directory.resolve("state"));
        }
        engine.restore(SnapshotFile.open(directory.resolve("state")));

        assertThat(engine.nativeMemoryBytes()).isBetween(bytes, bytes + FEW_SLABS);
        assertThat(verified(engine)).hasSize(ROWS);
    }

    @Test
    void an_engine_can_do_without_slabs() {
        try (var onHeap = new MemoryEngine(false);
                WriteBatch batch = onHeap.begin()) {
            batch.put(HISTORY, key(9), value(9));
            batch.commit();
            assertThat(onHeap.nativeMemoryBytes()).isZero();
            assertThat(onHeap.get(HISTORY, key(9))).isEqualTo(value(9));
        }
    }

    @Test
    void a_few_values_that_stay_do_not_keep_all_slabs() {
        fill(true);

        delete(number -> number % 10 != 1);

        assertThat(engine.nativeMemoryBytes())
                .isLessThan(bytesOf(number -> number % 10 == 1) * 5 / 4 + FEW_SLABS);
        assertThat(verified(engine)).hasSize(ROWS / 10);
    }

    @Test
    void a_batch_that_is_discarded_neither_keeps_nor_frees_anything() {
        fill(true);
        long bytes = engine.nativeMemoryBytes();
        fill(false);

        delete(number -> number == 0);

        assertThat(engine.nativeMemoryBytes()).isLessThan(bytes * 5 / 4 + FEW_SLABS);
        assertThat(verified(engine)).hasSize(ROWS - 1);
    }

    @Test
    void a_snapshot_has_every_byte_while_its_values_are_moved_deleted_and_collected() {
        fill(true);
        var done = new AtomicBoolean();
        try (Snapshot old = engine.snapshot()) {
            var reader =
                    CompletableFuture.runAsync(
                            () -> {
                                while (!done.get()) {
                                    assertThat(verified(old)).hasSize(ROWS);
                                }
                            });
            try {
                delete(number -> number % 3 != 0);
                delete(number -> true);
                assertThat(engine.nativeMemoryBytes()).isLessThan(FEW_SLABS);
                System.gc();
                fill(true);
            } finally {
                done.set(true);
            }
            reader.join();
            assertThat(verified(old)).hasSize(ROWS);
        }
    }
}
