package io.metastore.node.state;

import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.ObservedCursor;
import io.metastore.engine.WriteBatch;
import io.metastore.node.replication.ApplyProgress;
import org.jspecify.annotations.Nullable;

/**
 * The batch of one entry. It counts the rows that are read and written, and reports to {@link
 * ApplyProgress} once they show that the entry is large. Apply thread.
 */
final class ReportingBatch implements WriteBatch {
    /** An entry of ordinary writes has fewer. If that takes long, something is wrong. */
    static final int LARGE_ROWS = 1 << 15;

    private static final int ROWS_PER_REPORT = 256;
    private static final long REPORT_NANOS = 1_000_000_000;

    /** A commit is one call without steps. RocksDB usually takes a tenth of this for a row. */
    private static final long COMMIT_NANOS_PER_ROW = 5_000;

    private final WriteBatch batch;
    private final ApplyProgress progress;
    private long rows;
    private long writtenRows;

    ReportingBatch(WriteBatch batch, ApplyProgress progress) {
        this.batch = batch;
        this.progress = progress;
    }

    private void countRow() {
        if (++rows >= LARGE_ROWS && rows % ROWS_PER_REPORT == 0) {
            progress.advanced(REPORT_NANOS);
        }
    }

    private void countWrite() {
        writtenRows++;
        countRow();
    }

    @Override
    public void commit() {
        if (rows >= LARGE_ROWS) {
            progress.advanced(REPORT_NANOS + writtenRows * COMMIT_NANOS_PER_ROW);
        }
        batch.commit();
    }

    @Override
    public void close() {
        batch.close();
        if (rows >= LARGE_ROWS) {
            progress.ended();
        }
    }

    @Override
    public void put(Keyspace keyspace, byte[] key, byte[] value) {
        countWrite();
        batch.put(keyspace, key, value);
    }

    @Override
    public void putShared(Keyspace latest, byte[] key, byte[] historyKey, byte[] value) {
        countWrite();
        batch.putShared(latest, key, historyKey, value);
    }

    @Override
    public int recordBytes(Keyspace history, byte[] key) {
        countRow();
        return batch.recordBytes(history, key);
    }

    @Override
    public void delete(Keyspace keyspace, byte[] key) {
        countWrite();
        batch.delete(keyspace, key);
    }

    @Override
    public void deleteExisting(Keyspace latest, byte[] key) {
        countWrite();
        batch.deleteExisting(latest, key);
    }

    @Override
    public void applied(long index, long term) {
        batch.applied(index, term);
    }

    @Override
    public byte @Nullable [] get(Keyspace keyspace, byte[] key) {
        countRow();
        return batch.get(keyspace, key);
    }

    @Override
    public byte @Nullable [] getMetadata(Keyspace latest, byte[] key) {
        countRow();
        return batch.getMetadata(latest, key);
    }

    @Override
    public Cursor scan(Keyspace keyspace, byte[] from, byte @Nullable [] to, Direction direction) {
        return new ObservedCursor(batch.scan(keyspace, from, to, direction), this::countRow);
    }

    @Override
    public Cursor scanMetadata(
            Keyspace latest, byte[] from, byte @Nullable [] to, Direction direction) {
        return new ObservedCursor(batch.scanMetadata(latest, from, to, direction), this::countRow);
    }

    @Override
    public long countUpTo(Keyspace keyspace, byte[] from, byte @Nullable [] to, long max) {
        return batch.countUpTo(keyspace, from, to, max);
    }
}
