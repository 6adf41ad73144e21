package io.metastore.engine.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.engine.SnapshotFormats;
import io.metastore.engine.StateStorage;
import io.metastore.engine.TenantUsage;
import io.metastore.engine.WriteBatch;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.HistoryPage;
import io.metastore.mvcc.HistoryRequest;
import io.metastore.mvcc.PreviousVersions;
import io.metastore.mvcc.WriteTxn;
import io.metastore.mvcc.row.KeyMetadata;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.node.runtime.CorruptionGuard;
import io.metastore.node.state.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** A watcher reads updates of pods whose versions are all on disk. */
@ParameterizedClass
@ValueSource(ints = {0, 1})
final class ColdHistoryTest {
    @Parameter int tenant;

    private static final int PODS = 60;
    private static final HistoryRequest UPDATES =
            new HistoryRequest(KeyRange.everything(), PODS + 2, 1000, true, 1000, 2 << 20);

    private RocksDbEngine engine;
    private Stores stores;

    @BeforeEach
    void write_each_pod_twice(@TempDir Path directory) {
        engine = RocksDbEngine.open(directory, MemoryBudget.BYTES_MIN, KeyMetadata::ofRow);
        var formats = new SnapshotFormats(List.of());
        try (WriteBatch batch = engine.begin()) {
            TenantUsage.begin(batch, 1);
            batch.commit();
        }
        stores =
                Stores.of(new StateStorage(engine, engine.snapshots(), false, formats))
                        .ofTenant(tenant, () -> {});
        var random = new Random(1);
        byte[] pod = new byte[16_500];
        for (int i = 0; i < 2 * PODS; i++) {
            random.nextBytes(pod);
            try (WriteBatch batch = stores.engine().begin()) {
                WriteTxn txn = stores.keys().write(batch);
                txn.put(ByteString.copyFromUtf8("pod" + i % PODS), ByteString.copyFrom(pod), 0);
                txn.end();
                batch.commit();
            }
        }
        engine.flush();
    }

    @AfterEach
    void close() {
        engine.close();
    }

    private HistoryPage read(Executor readers) {
        return stores.history(new CorruptionGuard(cause -> {}), readers)
                .read(UPDATES, new PreviousVersions(change -> true, AnswerRoom.UNBOUNDED));
    }

    /** The system calls with which this thread has read. */
    private static long reads() throws IOException {
        String line = Files.readAllLines(Path.of("/proc/thread-self/io")).get(2);
        return Long.parseLong(line.replace("syscr: ", ""));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void on_a_slow_disk_the_thread_of_the_watcher_waits_for_few_reads() throws IOException {
        Executor others = task -> CompletableFuture.runAsync(task).join();
        slowDown();
        // Loads the classes. Their files are read too.
        stores.history(new CorruptionGuard(cause -> {}), others)
                .read(
                        new HistoryRequest(KeyRange.everything(), PODS + 2, 1000, true, 3, 1 << 20),
                        new PreviousVersions(change -> true, AnswerRoom.UNBOUNDED));
        long before = reads();

        HistoryPage page = read(others);

        assertThat(reads() - before).isLessThan(PODS / 2);
        assertThat(page.changes()).hasSize(PODS).allMatch(change -> change.prevKv() != null);
        assertThat(page).isEqualTo(read(task -> {}));
    }

    @Test
    void threads_that_race_or_outlive_a_page_do_not_change_it() throws InterruptedException {
        HistoryPage expected = read(task -> {});
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            for (int i = 0; i < 20; i++) {
                slowDown();
                assertThat(read(threads)).isEqualTo(expected);
            }
        } finally {
            threads.shutdown();
            assertThat(threads.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        }
        List<Runnable> late = new ArrayList<>();
        slowDown();
        assertThat(read(late::add)).isEqualTo(expected);
        assertThat(late).isNotEmpty().allSatisfy(Runnable::run);
    }

    private void slowDown() {
        Database database = engine.enter();
        IntStream.range(0, 100).forEach(i -> database.diskWaits.missed(1_000_000));
        database.leave();
    }

    @Test
    void on_a_fast_disk_it_needs_no_other_thread() {
        HistoryPage page =
                read(
                        task -> {
                            throw new AssertionError("read ahead");
                        });

        assertThat(page.changes()).hasSize(PODS);
    }
}
