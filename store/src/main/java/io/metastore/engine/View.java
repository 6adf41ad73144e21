package io.metastore.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Ordered reads of a state. Keys compare as unsigned bytes.
 *
 * <p>A method that some engine can do faster has no default, here and in the other interfaces of
 * this package. A class that wraps an engine, such as {@link TenantView}, would inherit the slow
 * way without a compiler error.
 */
public interface View {
    /** Returns the value of {@code key}, or null. Callers must not modify it. */
    byte @Nullable [] get(Keyspace keyspace, byte[] key);

    /**
     * Returns the {@link RowMetadata} of the row of {@link Keyspace#LATEST} at {@code key}, or the
     * whole value if that is not slower, or null if there is no row. Callers must not modify it.
     *
     * @param latest LATEST or its twin
     */
    byte @Nullable [] getMetadata(Keyspace latest, byte[] key);

    /**
     * Scans the rows with {@code from <= key < to}.
     *
     * @param to the exclusive upper bound, or null for none
     */
    Cursor scan(Keyspace keyspace, byte[] from, byte @Nullable [] to, Direction direction);

    /** Like a scan of {@link Keyspace#LATEST}, with the values of {@link #getMetadata}. */
    Cursor scanMetadata(Keyspace latest, byte[] from, byte @Nullable [] to, Direction direction);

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
    long countUpTo(Keyspace keyspace, byte[] from, byte @Nullable [] to, long max);
}
