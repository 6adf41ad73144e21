package io.metastore.engine.rocksdb;

import static io.metastore.metrics.Scrape.metric;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Ints;
import io.metastore.Eventually;
import io.metastore.engine.Keyspace;
import io.metastore.engine.SnapshotFormats;
import io.metastore.engine.StateStorage;
import io.metastore.engine.WriteBatch;
import io.metastore.engine.WriteStalls;
import io.metastore.mvcc.row.KeyMetadata;
import io.metastore.node.state.Stores;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

@Tag("slow")
final class WriteStallsTest {
    @TempDir Path directory;

    @Test
    void a_commit_that_waits_for_a_flush_shows_in_the_metrics() throws RocksDBException {
        try (var engine =
                RocksDbEngine.open(directory, MemoryBudget.BYTES_MIN, KeyMetadata::ofRow)) {
            var stores =
                    Stores.of(
                            new StateStorage(
                                    engine,
                                    engine.snapshots(),
                                    false,
                                    new SnapshotFormats(List.of())));
            BooleanSupplier stalled =
                    () -> metric(stores::measure, "metastore_rocksdb_write_stalled") == 1;
            BooleanSupplier counted =
                    () ->
                            metric(stores::measure, "metastore_rocksdb_write_stall_seconds_total")
                                    > 0;
            assertThat(engine.writeStalls()).isEqualTo(WriteStalls.NONE);
            Database database = engine.enter();
            database.rocks().pauseBackgroundWork();
            var writer = CompletableFuture.runAsync(() -> writeUntil(engine, counted));
            try {
                Eventually.until("a stall", stalled);
            } finally {
                database.rocks().continueBackgroundWork();
                database.leave();
            }

            Eventually.get(writer);
            assertThat(counted.getAsBoolean()).isTrue();
            Eventually.until("its end", () -> !stalled.getAsBoolean());
        }
    }

    private static void writeUntil(RocksDbEngine engine, BooleanSupplier done) {
        for (int row = 0; row < 1000 && !done.getAsBoolean(); row++) {
            try (WriteBatch batch = engine.begin()) {
                batch.put(Keyspace.AUTH, Ints.toByteArray(row), new byte[1 << 20]);
                batch.commit();
            }
        }
    }
}
