package io.metastore.engine.rocksdb;

import io.metastore.engine.Cursor;
import io.metastore.engine.Outline;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A cursor of a batch. The next write of the batch invalidates it. */
final class BatchCursor implements Cursor {
    private final RocksDbWriteBatch batch;
    private final Cursor rows;
    private final long changes;

    BatchCursor(RocksDbWriteBatch batch, Cursor rows) {
        this.batch = batch;
        this.rows = rows;
        this.changes = batch.changes();
    }

    @Override
    public boolean next() {
        requireUnchanged();
        return rows.next();
    }

    @Override
    public boolean skipTo(byte[] key) {
        requireUnchanged();
        return rows.skipTo(key);
    }

    private void requireUnchanged() {
        if (batch.changes() != changes) {
            throw new IllegalStateException("the batch was written to since the scan began");
        }
    }

    @Override
    public byte[] key() {
        return rows.key();
    }

    @Override
    public byte[] value() {
        return rows.value();
    }

    @Override
    public ByteBuffer borrowValue() {
        return rows.borrowValue();
    }

    @Override
    public ByteBuffer peekValue() {
        return rows.peekValue();
    }

    @Override
    public int valueBytes() {
        return rows.valueBytes();
    }

    @Override
    public @Nullable Outline outline() {
        return null;
    }

    @Override
    public boolean isWorthSharing() {
        return rows.isWorthSharing();
    }

    @Override
    public void close() {
        rows.close();
        batch.closed(this);
    }
}
