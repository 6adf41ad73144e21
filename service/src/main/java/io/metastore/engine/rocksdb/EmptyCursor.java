package io.metastore.engine.rocksdb;

import io.metastore.engine.Cursor;
import java.nio.ByteBuffer;

/** No rows. */
final class EmptyCursor implements Cursor {
    static final EmptyCursor INSTANCE = new EmptyCursor();

    private EmptyCursor() {}

    @Override
    public boolean next() {
        return false;
    }

    @Override
    public byte[] key() {
        throw new IllegalStateException("the cursor is not on a row");
    }

    @Override
    public byte[] value() {
        throw new IllegalStateException("the cursor is not on a row");
    }

    @Override
    public boolean skipTo(byte[] key) {
        return false;
    }

    @Override
    public ByteBuffer borrowValue() {
        return ByteBuffer.wrap(value());
    }

    @Override
    public ByteBuffer peekValue() {
        return ByteBuffer.wrap(value());
    }

    @Override
    public int valueBytes() {
        return value().length;
    }

    @Override
    public boolean isWorthSharing() {
        return false;
    }

    @Override
    public void close() {
        // There is nothing to let go of.
    }
}
