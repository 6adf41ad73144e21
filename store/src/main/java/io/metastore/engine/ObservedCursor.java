package io.metastore.engine;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A cursor that runs a task before each move, such as a check or a count. */
public final class ObservedCursor implements Cursor {
    private final Cursor cursor;
    private final Runnable beforeMove;

    public ObservedCursor(Cursor cursor, Runnable beforeMove) {
        this.cursor = cursor;
        this.beforeMove = beforeMove;
    }

    @Override
    public boolean next() {
        beforeMove.run();
        return cursor.next();
    }

    @Override
    public boolean skipTo(byte[] key) {
        beforeMove.run();
        return cursor.skipTo(key);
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
