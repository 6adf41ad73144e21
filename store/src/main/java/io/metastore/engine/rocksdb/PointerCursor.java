package io.metastore.engine.rocksdb;

import io.metastore.engine.Cursor;
import io.metastore.engine.Outline;
import io.metastore.engine.values.Pointer;
import java.nio.ByteBuffer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A cursor over HISTORY that follows a pointer when its record is asked for. It closes the rows.
 */
final class PointerCursor implements Cursor {
    private final Cursor rows;
    private final Function<Pointer, byte[]> records;
    private final boolean outlines;
    private @Nullable ByteBuffer row;
    private @Nullable Pointer pointer;
    private byte @Nullable [] value;

    /**
     * @param outlines false makes callers read each record, so that they find damaged files
     */
    PointerCursor(Cursor rows, Function<Pointer, byte[]> records, boolean outlines) {
        this.rows = rows;
        this.records = records;
        this.outlines = outlines;
    }

    @Override
    public boolean next() {
        leaveRow();
        return rows.next();
    }

    @Override
    public boolean skipTo(byte[] key) {
        leaveRow();
        return rows.skipTo(key);
    }

    private void leaveRow() {
        row = null;
        pointer = null;
        value = null;
    }

    /** Reads the current row as it is stored, and finds out whether it is a pointer. */
    private ByteBuffer row() {
        if (row == null) {
            row = rows.borrowValue();
            pointer = Pointer.of(row);
        }
        return row.duplicate();
    }

    @Override
    public byte[] key() {
        return rows.key();
    }

    @Override
    public byte[] value() {
        if (value == null) {
            ByteBuffer stored = row();
            if (pointer == null) {
                value = new byte[stored.remaining()];
                stored.get(value);
            } else {
                value = records.apply(pointer);
            }
        }
        return value;
    }

    @Override
    public ByteBuffer borrowValue() {
        ByteBuffer stored = row();
        return pointer == null ? stored : peekValue();
    }

    @Override
    public ByteBuffer peekValue() {
        return ByteBuffer.wrap(value());
    }

    @Override
    public int valueBytes() {
        ByteBuffer stored = row();
        return pointer == null ? stored.remaining() : pointer.recordBytes();
    }

    @Override
    public @Nullable Outline outline() {
        if (!outlines) {
            return null;
        }
        var _ = row();
        return pointer == null ? null : pointer.outline();
    }

    @Override
    public boolean isWorthSharing() {
        return false;
    }

    @Override
    public void close() {
        leaveRow();
        rows.close();
    }
}
