package io.metastore.engine.rocksdb;

import io.metastore.engine.Keyspace;
import io.metastore.engine.RowMetadata;
import org.jspecify.annotations.Nullable;

/** A row of LATEST or its twin as a {@link KeyTree} has it, or the deletion of one. */
final class RowChange {
    final Keyspace latest;
    final byte[] key;

    /** A small value or a {@link LargeRow}; null for a deletion. */
    final @Nullable Object row;

    /** The value of a {@link LargeRow}, if it is at hand. */
    final byte @Nullable [] largeValue;

    private RowChange(
            Keyspace latest, byte[] key, @Nullable Object row, byte @Nullable [] largeValue) {
        this.latest = latest;
        this.key = key;
        this.row = row;
        this.largeValue = largeValue;
    }

    /**
     * @param stored what the database gets: the value, or a {@link SharedValue}
     */
    static RowChange put(
            Keyspace latest, byte[] key, byte[] value, byte[] stored, RowMetadata metadata) {
        if (value.length < SharedValue.BYTES_MIN) {
            return of(latest, key, value);
        }
        byte[] reference = stored.length < value.length ? stored : null;
        return new RowChange(
                latest, key, new LargeRow(value.length, metadata.of(value), reference), value);
    }

    static RowChange of(Keyspace latest, byte[] key, @Nullable Object row) {
        return new RowChange(latest, key, row, null);
    }

    long heapBytes() {
        return KeyTree.heapBytes(key, row == null ? KeyTree.NO_BYTES : row);
    }
}
