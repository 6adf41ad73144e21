package io.metastore.engine.rocksdb;

import io.metastore.engine.Cursor;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The writes of an open batch to one keyspace, sorted by key. Confined to the thread of the batch.
 */
final class UncommittedRows {
    /** Marks a deleted row. Compared by reference. */
    static final byte[] REMOVED = new byte[0];

    private final TreeMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);

    void put(byte[] key, byte[] value) {
        // Callers must not pass the marker itself as an empty value.
        rows.put(key, value);
    }

    void remove(byte[] key) {
        rows.put(key, REMOVED);
    }

    /** The value written, {@link #REMOVED}, or null if the batch has not changed the row. */
    byte @Nullable [] get(byte[] key) {
        return rows.isEmpty() ? null : rows.get(key);
    }

    void forEach(BiConsumer<byte[], byte[]> action) {
        rows.forEach(action);
    }

    /** Merges these rows with committed ones. The result closes {@code committed}. */
    Cursor over(Cursor committed, Bounds bounds) {
        return new OverlayCursor(committed, within(bounds), bounds.forward());
    }

    private NavigableMap<byte[], byte[]> within(Bounds bounds) {
        byte[] to = bounds.to();
        NavigableMap<byte[], byte[]> map = rows.tailMap(bounds.from(), true);
        map = to == null ? map : map.headMap(to, false);
        return bounds.forward() ? map : map.descendingMap();
    }
}
