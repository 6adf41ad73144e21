package io.metastore.node.limits;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import io.metastore.Eventually;
import io.metastore.engine.Engine;
import io.metastore.engine.KeyCache;
import io.metastore.engine.Keyspace;
import io.metastore.engine.WriteBatch;
import io.metastore.engine.memory.MemoryEngine;
import io.metastore.engine.rocksdb.RocksDbEngine;
import io.metastore.sharing.HeapUse;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HeapLedgerTest {
    private final Map<HeapUse, Long> used = new EnumMap<>(HeapUse.class);
    private final MemoryEngine engine = MemoryEngine.forHeap(280_000);

    private HeapLedger ledger(long heapBytes, MessageMemory messages) {
        return new HeapLedger(heapBytes, use -> used.getOrDefault(use, 0L), messages, engine);
    }

    @ParameterizedTest
    @CsvSource({"256, true", "256, false", "512, true", "4096, true", "4096, false"})
    void all_shares_fit_into_the_heap_when_each_is_full(long mebibytes, boolean stateOnHeap) {
        long heap = mebibytes << 20;
        var messages =
                new MessageMemory(HeapUse.MESSAGES.shareBytes(heap, stateOnHeap), 1, 1, () -> 0);
        HeapLedger ledger = ledger(heap, messages);
        used.put(HeapUse.PROGRAM, HeapUse.PROGRAM.shareBytes(heap));
        used.put(HeapUse.STATE, HeapUse.STATE.shareBytes(heap, stateOnHeap));
        used.put(HeapUse.CACHES, HeapUse.CACHES.shareBytes(heap));
        used.put(HeapUse.LOG, HeapUse.LOG.shareBytes(heap));
        used.put(HeapUse.WATCHES, HeapUse.WATCHES.shareBytes(heap));
        ledger.balance();
        assertThat(messages.lentBytes()).as("lent beside a full quota alone").isZero();

        used.put(HeapUse.INDEXES, HeapUse.INDEXES.shareBytes(heap));
        used.put(HeapUse.LEASES, HeapUse.LEASES.shareBytes(heap, stateOnHeap));
        ledger.balance();

        long others = used.values().stream().mapToLong(Long::longValue).sum();
        assertThat(others + messages.bytesMax() - messages.lentBytes()).isLessThanOrEqualTo(heap);
    }

    @Test
    void a_slow_snapshot_ends_only_when_messages_have_lent_half() {
        var messages = new MessageMemory(70_000, 1, 1, () -> 0);
        HeapLedger ledger = ledger(280_000, messages);
        var ended = new AtomicBoolean();
        used.put(HeapUse.STATE, 210_000L);
        overwrite();
        try (var _ = engine.slowSnapshot(() -> ended.set(true))) {
            ledger.balance();
            overwrite();
            ledger.balance();
            assertThat(messages.lentBytes()).isBetween(30_000L, 31_000L);
            assertThat(ended).isFalse();

            used.put(HeapUse.INDEXES, 30_000L);
            ledger.balance();
            overwrite();

            assertThat(messages.lentBytes()).isEqualTo(35_000);
            assertThat(ended).isTrue();
        }
    }

    @Test
    void live_keys_give_way_before_messages_lend_anything(@TempDir Path directory) {
        long heap = 256 << 20;
        var messages = new MessageMemory(HeapUse.MESSAGES.shareBytes(heap, false), 1, 1, () -> 0);
        try (Engine rocks = RocksDbEngine.open(directory, 64 << 20, row -> row)) {
            KeyCache cache = rocks.keyCache();
            var ledger =
                    new HeapLedger(
                            heap,
                            use ->
                                    use == HeapUse.LIVE_KEYS
                                            ? cache.use().heapBytes()
                                            : used.getOrDefault(use, 0L),
                            messages,
                            rocks);
            try (WriteBatch batch = rocks.begin()) {
                batch.put(Keyspace.LATEST, new byte[1000], new byte[1]);
                batch.commit();
            }
            used.put(HeapUse.LEASES, heap - messages.bytesMax());

            ledger.balance();
            Eventually.until("the keys have left the heap", () -> cache.use().keys() == 0);
            ledger.balance();
            assertThat(messages.lentBytes()).isZero();

            used.clear();
            ledger.balance();
            Eventually.until("the keys are back", () -> cache.use().hasAllKeys());
        }
    }

    private void overwrite() {
        try (WriteBatch batch = engine.begin()) {
            batch.put(Keyspace.LEASE, new byte[] {1}, new byte[30_000]);
            batch.commit();
        }
    }

    @Test
    void a_response_without_room_is_read_again_when_there_is_some() {
        var messages = new MessageMemory(1 << 20, 1, 1, () -> 0);
        MessageMemory.Reservation others = messages.open();
        others.resize(messages.bytesMax());
        StringValue large = StringValue.of("x".repeat(100_000));

        var response =
                messages.whenRoom(() -> CompletableFuture.completedFuture(large), Runnable::run);
        assertThat(response).isNotDone();
        others.close();

        assertThat(response).isCompletedWithValue(large);
        assertThat(messages.usedBytes()).isZero();
    }
}
