package io.metastore.engine.rocksdb;

import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Writes many rows to a database that is not in use yet, in batches of bounded size. Closing it
 * discards rows that were not {@linkplain #write written}.
 */
final class BulkWrites implements AutoCloseable {
    private static final long BATCH_BYTES = 1024 * 1024;

    private final Database database;
    private final WriteBatch batch = new WriteBatch();
    private final WriteOptions options = new WriteOptions().setDisableWAL(true);

    BulkWrites(Database database) {
        this.database = database;
    }

    void put(ColumnFamilyHandle family, byte[] key, byte[] value) {
        try {
            batch.put(family, key, value);
        } catch (RocksDBException e) {
            throw database.failed("write", e);
        }
        writeIfFull();
    }

    void delete(ColumnFamilyHandle family, byte[] key) {
        try {
            batch.delete(family, key);
        } catch (RocksDBException e) {
            throw database.failed("write", e);
        }
        writeIfFull();
    }

    private void writeIfFull() {
        if (batch.getDataSize() >= BATCH_BYTES) {
            write();
        }
    }

    /** Writes all pending rows. */
    void write() {
        try {
            database.rocks().write(options, batch);
            batch.clear();
        } catch (RocksDBException e) {
            throw database.failed("write", e);
        }
    }

    @Override
    public void close() {
        batch.close();
        options.close();
    }
}
