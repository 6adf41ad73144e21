package io.metastore.engine.rocksdb;

import io.metastore.engine.memory.ValueCache;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link KeyTree} has in place of a value of {@link SharedValue#BYTES_MIN} or more. It
 * stands for one write of one key, so its value never changes. The value is in its slot, or else in
 * each state of the database that has the row.
 */
final class LargeRow {
    /** This object and the headers of its arrays. */
    private static final int OVERHEAD_BYTES = 72;

    final int valueBytes;
    final byte[] metadata;

    /** The {@link SharedValue} that LATEST has; null if LATEST has the value itself. */
    final byte @Nullable [] reference;

    final ValueCache.Slot slot = new ValueCache.Slot();

    LargeRow(int valueBytes, byte[] metadata, byte @Nullable [] reference) {
        this.valueBytes = valueBytes;
        this.metadata = metadata;
        this.reference = reference;
    }

    long heapBytes() {
        return (long) OVERHEAD_BYTES
                + ValueCache.VALUE_OVERHEAD_BYTES
                + metadata.length
                + (reference == null ? 0 : reference.length);
    }
}
