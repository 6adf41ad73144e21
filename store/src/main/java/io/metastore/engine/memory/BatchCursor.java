package io.metastore.engine.memory;

import io.metastore.engine.Cursor;
import io.metastore.engine.Outline;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A cursor over the tree of an open batch. The next write of the batch invalidates it. */
final class BatchCursor implements Cursor {
    private final MemoryWriteBatch batch;
    private final Cursor cursor;
    private final long writes;

    BatchCursor(MemoryWriteBatch batch, Cursor cursor) {
        this.batch = batch;
        this.cursor = cursor;
        this.writes = batch.writes();
    }

    @Override
    public boolean next() {
        requireUnchanged();
        return cursor.next();
    }

    @Override
    public boolean skipTo(byte[] key) {
        requireUnchanged();
        return cursor.skipTo(key);
    }

    private void requireUnchanged() {
        if (batch.writes() != writes) {
            throw new IllegalStateException("the batch has written since the cursor was opened");
        }
    }

    @Override
    public byte[] key() {
        return cursor.key();
    }

    @Override
    public byte[] value() {
        return cursor.value();
    }

    @Override
    public ByteBuffer borrowValue() {
        return cursor.borrowValue();
    }

    @Override
    public ByteBuffer peekValue() {
        return cursor.peekValue();
    }

    @Override
    public int valueBytes() {
        return cursor.valueBytes();
    }

    @Override
    public @Nullable Outline outline() {
        return cursor.outline();
    }

    @Override
    public boolean isWorthSharing() {
        return cursor.isWorthSharing();
    }

    @Override
    public void close() {
        cursor.close();
    }
}
