package io.metastore.engine.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.Snapshot;
import io.metastore.engine.SnapshotFileFormat;
import io.metastore.engine.WriteBatch;
import io.metastore.mvcc.hash.StoreHasher;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What slow snapshots may hold. */
class OldStatesTest {
    private static final int MEGABYTE = 1 << 20;

    private final MemoryEngine engine = new MemoryEngine(32, true, 20 * MEGABYTE);
    private final List<String> ended = new ArrayList<>();

    /** Replaces about so many megabytes. */
    private void write(int from, int to, int valueBytes) {
        for (int key = from * MEGABYTE / valueBytes; key < to * MEGABYTE / valueBytes; key++) {
            try (WriteBatch batch = engine.begin()) {
                batch.put(
                        Keyspace.HISTORY,
                        ByteBuffer.allocate(4).putInt(key).array(),
                        new byte[valueBytes]);
                batch.commit();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {16 << 10, 128 << 10})
    void the_oldest_ends_when_they_hold_too_much_in_slabs_or_on_the_heap(int valueBytes) {
        write(0, 4, valueBytes);
        Snapshot first = engine.slowSnapshot(() -> ended.add("first"));
        write(0, 4, valueBytes);
        Snapshot second = engine.slowSnapshot(() -> ended.add("second"));
        assertThat(ended).isEmpty();
        assertThat(engine.oldStatesBytes()).isBetween(3L * MEGABYTE, 5L * MEGABYTE);

        write(0, 4, valueBytes);

        assertThat(ended).containsExactly("first");
        first.close();
        second.close();
        assertThat(engine.oldStatesBytes()).isZero();
    }

    @Test
    void what_is_written_and_removed_after_it_does_not_count() {
        write(0, 4, 16 << 10);
        try (Snapshot snapshot = engine.slowSnapshot(() -> ended.add("it"))) {
            for (int round = 0; round < 20; round++) {
                write(4, 5, 16 << 10);
            }

            assertThat(ended).isEmpty();
            assertThat(snapshot.count(Keyspace.HISTORY, new byte[0], null)).isEqualTo(256);
        }
    }

    @Test
    void a_raft_snapshot_counts_until_it_is_written_and_ends_no_other(@TempDir Path directory) {
        write(0, 8, 16 << 10);
        Runnable writing = SnapshotFileFormat.writer(engine).begin(directory);
        write(0, 8, 16 << 10);

        try (Snapshot _ = engine.slowSnapshot(() -> ended.add("later"))) {
            write(8, 9, 16 << 10);
        }

        assertThat(ended).isEmpty();
        assertThat(engine.oldStatesBytes()).isBetween(6L * MEGABYTE, 10L * MEGABYTE);
        writing.run();
        assertThat(engine.oldStatesBytes()).isZero();
    }

    @Test
    void the_state_that_a_hash_reads_counts() {
        List<Long> counted = new ArrayList<>();
        Engine busy =
                Reflection.newProxy(
                        Engine.class,
                        (proxy, method, arguments) -> {
                            Object snapshot = method.invoke(engine, arguments);
                            overwriteRow();
                            counted.add(engine.oldStatesBytes());
                            return snapshot;
                        });
        overwriteRow();
        var hasher = new StoreHasher(busy);

        assertThat(List.of(hasher.at(0), hasher.computedAt(0), hasher.ofState()))
                .hasSameSizeAs(counted);

        assertThat(counted).allMatch(bytes -> bytes >= MEGABYTE);
        assertThat(engine.oldStatesBytes()).isZero();
    }

    private void overwriteRow() {
        try (WriteBatch batch = engine.begin()) {
            batch.put(Keyspace.LEASE, new byte[9], new byte[MEGABYTE]);
            batch.commit();
        }
    }

    @Test
    void no_limit_takes_the_last_tenth_of_the_heap() {
        engine.limitOldStates(-1);
        overwriteRow();

        try (Snapshot _ = engine.slowSnapshot(() -> ended.add("it"))) {
            overwriteRow();
        }

        assertThat(ended).isEmpty();
    }
}
