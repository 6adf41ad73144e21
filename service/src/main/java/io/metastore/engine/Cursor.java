package io.metastore.engine;

/**
 * The rows of a scan, in order. Starts before the first row. Used by one thread, which must close
 * it.
 */
public interface Cursor extends AutoCloseable {
    /** Moves to the next row. Returns false if there is none. */
    boolean next();

    /** The key of the current row. Callers must not modify it. */
    byte[] key();

    /** The value of the current row. Callers must not modify it. */
    byte[] value();

    /** The size of the value of the current row. Some engines know it without reading the value. */
    default int valueBytes() {
        return value().length;
    }

    /** Whether the current row would take less space after {@link WriteBatch#putShared}. */
    default boolean isWorthSharing() {
        return false;
    }

    @Override
    void close();
}
