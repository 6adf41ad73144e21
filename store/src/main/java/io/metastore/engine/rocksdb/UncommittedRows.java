package io.metastore.engine.rocksdb;

import io.metastore.engine.Cursor;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The writes of an open batch to one keyspace, for its own reads. They are sorted only when a read
 * may need one of them: the deletion of a range writes three rows for each key, and reads only
 * beyond them. Confined to the thread of the batch.
 */
final class UncommittedRows {
    /** Marks a deleted row. Compared by reference. */
    static final byte[] REMOVED = new byte[0];

    private final TreeMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);

    /** The writes that came after those in {@link #rows}, in their order. */
    private final Queue<Map.Entry<byte[], byte[]>> unsorted = new ArrayDeque<>();

    private byte[] highestKey = new byte[0];

    void put(byte[] key, byte[] value) {
        // Callers must not pass the marker itself as an empty value.
        unsorted.add(Map.entry(key, value));
        if (isAboveAll(key)) {
            highestKey = key;
        }
    }

    void remove(byte[] key) {
        put(key, REMOVED);
    }

    /** The value written, {@link #REMOVED}, or null if the batch has not changed the row. */
    byte @Nullable [] get(byte[] key) {
        return isAboveAll(key) ? null : sorted().get(key);
    }

    void forEach(BiConsumer<byte[], byte[]> action) {
        sorted().forEach(action);
    }

    /** Merges these rows with committed ones. The result closes {@code committed}. */
    Cursor over(Cursor committed, Bounds bounds) {
        return isAboveAll(bounds.from())
                ? committed
                : new OverlayCursor(committed, within(bounds), bounds.forward());
    }

    private boolean isAboveAll(byte[] key) {
        return Arrays.compareUnsigned(key, highestKey) > 0;
    }

    /** This changes the map only after a write, and that has ended all cursors over it. */
    private NavigableMap<byte[], byte[]> sorted() {
        for (var row = unsorted.poll(); row != null; row = unsorted.poll()) {
            rows.put(row.getKey(), row.getValue());
        }
        return rows;
    }

    private NavigableMap<byte[], byte[]> within(Bounds bounds) {
        byte[] to = bounds.to();
        NavigableMap<byte[], byte[]> map = sorted().tailMap(bounds.from(), true);
        map = to == null ? map : map.headMap(to, false);
        return bounds.forward() ? map : map.descendingMap();
    }
}
