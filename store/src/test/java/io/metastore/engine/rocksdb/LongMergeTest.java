package io.metastore.engine.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.engine.Keyspace;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.AbstractEventListener;
import org.rocksdb.CompactionJobInfo;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

final class LongMergeTest {
    /** With so many files in the first level of any family, RocksDB slows down all writers. */
    private static final int STALLING_FILES = 20;

    @Test
    void other_families_are_merged_while_a_merge_of_the_history_goes_on(@TempDir Path directory)
            throws Exception {
        try (var budget = new MemoryBudget(MemoryBudget.BYTES_MIN);
                var options = new DatabaseOptions(budget);
                var merges = new HeldMerge()) {
            options.database().setListeners(List.of(merges));
            Database database = Database.open(directory, options, true, () -> {});
            try {
                writeFiles(database, Keyspace.HISTORY, 8);
                assertThat(merges.held.await(30, TimeUnit.SECONDS)).isTrue();

                writeFiles(database, Keyspace.LATEST, STALLING_FILES - 1);

                assertThat(merges.other.await(30, TimeUnit.SECONDS)).isTrue();
            } finally {
                merges.released.complete(null);
                database.close();
            }
        }
    }

    private static void writeFiles(Database database, Keyspace keyspace, int files)
            throws RocksDBException {
        for (int i = 0; i < files; i++) {
            database.rocks().put(database.family(keyspace), new byte[] {1}, new byte[] {(byte) i});
            DatabaseMaintenance.flush(database);
        }
    }

    /** Holds up the first merge. */
    private static final class HeldMerge extends AbstractEventListener {
        final CountDownLatch held = new CountDownLatch(1);
        final CountDownLatch other = new CountDownLatch(1);
        final CompletableFuture<Void> released = new CompletableFuture<>();

        HeldMerge() {
            super(EnabledEventCallback.ON_COMPACTION_BEGIN);
        }

        @Override
        public void onCompactionBegin(RocksDB rocks, CompactionJobInfo merge) {
            if (held.getCount() > 0) {
                held.countDown();
                released.join();
            } else {
                other.countDown();
            }
        }
    }
}
