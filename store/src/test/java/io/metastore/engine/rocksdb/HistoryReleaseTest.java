package io.metastore.engine.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.engine.Keyspace;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;

final class HistoryReleaseTest {
    private static final int TENANT = 7;
    private static final byte[] KEY = {0, 0, 0, TENANT, 1};

    @Test
    void the_merge_for_a_removed_tenant_waits_for_room(@TempDir Path directory)
            throws RocksDBException {
        var room = new AtomicBoolean();
        var release = new HistoryRelease(Runnable::run, (database, family) -> room.get());
        try (var budget = new MemoryBudget(MemoryBudget.BYTES_MIN);
                var options = new DatabaseOptions(budget)) {
            Database database = Database.open(directory, options, true, () -> {});
            try {
                ColumnFamilyHandle rows = database.familyForWrites(Keyspace.TENANT_LATEST);
                database.rocks().put(rows, KEY, new byte[100]);
                DatabaseMaintenance.flush(database);
                database.rocks().delete(rows, KEY);

                release.request(database, TENANT);
                assertThat(database.rocks().getColumnFamilyMetaData(rows).size()).isPositive();

                room.set(true);
                release.request(database);
                assertThat(database.rocks().getColumnFamilyMetaData(rows).size()).isZero();
            } finally {
                database.close();
            }
        }
    }
}
