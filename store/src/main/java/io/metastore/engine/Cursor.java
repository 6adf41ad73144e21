package io.metastore.engine;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a scan, in order. Starts before the first row. Used by one thread, which must close
 * it.
 */
public interface Cursor extends AutoCloseable {
    /** Moves to the next row. Returns false if there is none. */
    boolean next();

    /**
     * Moves to the first row at or above {@code key}. Returns false if there is none. The cursor
     * must scan forward, and be on a row below the key.
     */
    boolean skipTo(byte[] key);

    /** The key of the current row. Callers must not modify it. */
    byte[] key();

    /** The value of the current row. Callers must not modify it. */
    byte[] value();

    /**
     * The value of the current row, in an array that the cursor may reuse once it has moved. Long
     * scans that keep nothing leave less garbage this way. Callers must not modify the bytes.
     */
    ByteBuffer borrowValue();

    /**
     * The value of the current row, for a caller that skips most of it or only passes it on. An
     * engine that has it in memory makes no copy, so the buffer may have no array. Callers must not
     * modify the bytes.
     */
    ByteBuffer peekValue();

    /** The size of the value of the current row. Some engines know it without reading the value. */
    int valueBytes();

    /**
     * Null unless the value of the current row would have to be rebuilt from deltas, or read from
     * another file.
     */
    @Nullable Outline outline();

    /** Whether the current row would take less space after {@link WriteBatch#putShared}. */
    boolean isWorthSharing();

    @Override
    void close();

    /** Counts the rows of a new cursor, but no more than {@code max}, and closes it. */
    static long countUpTo(Cursor rows, long max) {
        try (rows) {
            long count = 0;
            while (count < max && rows.next()) {
                count++;
            }
            return count;
        }
    }
}
