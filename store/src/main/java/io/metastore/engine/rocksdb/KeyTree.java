package io.metastore.engine.rocksdb;

import io.metastore.engine.memory.RowTree;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The beginning of LATEST or its twin after one commit: <em>all</em> rows below a key, its end, and
 * no other. So it also knows which keys below the end do not exist. A row is a small value or a
 * {@link LargeRow}. Immutable.
 */
final class KeyTree {
    static final byte[] NO_BYTES = {};

    /** No key is below its end, so it is right for every state. */
    static final KeyTree NONE = new KeyTree(RowTree.EMPTY, NO_BYTES, 0);

    final RowTree rows;

    /** Null if the tree has the whole keyspace. */
    final byte @Nullable [] end;

    final long heapBytes;

    KeyTree(RowTree rows, byte @Nullable [] end, long heapBytes) {
        this.rows = rows;
        this.end = end;
        this.heapBytes = heapBytes;
    }

    boolean isWhole() {
        return end == null;
    }

    boolean covers(byte[] key) {
        return isBelow(key, end);
    }

    /** Whether it covers all keys below the upper bound of a scan. */
    boolean coversUpTo(byte @Nullable [] to) {
        return end == null || (to != null && Arrays.compareUnsigned(to, end) <= 0);
    }

    static boolean isBelow(byte[] key, byte @Nullable [] end) {
        return end == null || Arrays.compareUnsigned(key, end) < 0;
    }

    /** The metadata of a row, or its whole value if that is small. */
    static byte[] metadata(Object row) {
        return row instanceof LargeRow large ? large.metadata : (byte[]) row;
    }

    static long heapBytes(byte[] key, Object row) {
        long rowBytes = row instanceof LargeRow large ? large.heapBytes() : ((byte[]) row).length;
        return RowTree.ROW_OVERHEAD_BYTES + rowBytes + key.length;
    }
}
