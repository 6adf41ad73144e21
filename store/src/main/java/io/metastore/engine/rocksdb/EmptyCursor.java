package io.metastore.engine.rocksdb;

import io.metastore.engine.Cursor;
import io.metastore.engine.Outline;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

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
    public @Nullable Outline outline() {
        return null;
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
