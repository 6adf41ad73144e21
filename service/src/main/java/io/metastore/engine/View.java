package io.metastore.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Ordered reads of a state. Keys compare as unsigned bytes. */
public interface View {
    /** Returns the value of {@code key}, or null. Callers must not modify it. */
    byte @Nullable [] get(Keyspace keyspace, byte[] key);

    /**
     * Returns the {@link RowMetadata} of the row of {@link Keyspace#LATEST} at {@code key}, or the
     * whole value if that is not slower, or null if there is no row. Callers must not modify it.
     */
    default byte @Nullable [] getMetadata(byte[] key) {
        return get(Keyspace.LATEST, key);
    }

    /**
     * Scans the rows with {@code from <= key < to}.
     *
     * @param to the exclusive upper bound, or null for none
     */
    Cursor scan(Keyspace keyspace, byte[] from, byte @Nullable [] to, Direction direction);

    /** Like a scan of {@link Keyspace#LATEST}, with the values of {@link #getMetadata}. */
    default Cursor scanMetadata(byte[] from, byte @Nullable [] to, Direction direction) {
        return scan(Keyspace.LATEST, from, to, direction);
    }

    /** What a function reads from each row with {@code from <= key < to}, in ascending order. */
    default <T> List<T> list(
            Keyspace keyspace, byte[] from, byte @Nullable [] to, Function<Cursor, T> read) {
        List<T> all = new ArrayList<>();
        try (Cursor rows = scan(keyspace, from, to, Direction.FORWARD)) {
            while (rows.next()) {
                all.add(read.apply(rows));
            }
        }
        return all;
    }

    /** The number of rows with {@code from <= key < to}. Some engines know it without a scan. */
    default long count(Keyspace keyspace, byte[] from, byte @Nullable [] to) {
        return countUpTo(keyspace, from, to, Long.MAX_VALUE);
    }

    /** The number of rows with {@code from <= key < to}, or {@code max} if there are more. */
    default long countUpTo(Keyspace keyspace, byte[] from, byte @Nullable [] to, long max) {
        long rows = 0;
        try (Cursor cursor = scan(keyspace, from, to, Direction.FORWARD)) {
            while (rows < max && cursor.next()) {
                rows++;
            }
        }
        return rows;
    }
}
