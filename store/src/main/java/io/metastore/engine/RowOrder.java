package io.metastore.engine;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Checks that the rows of a {@link SnapshotSource} come in the order that it promises. */
public final class RowOrder {
    private final boolean historyInChains;
    private @Nullable Keyspace lastKeyspace;
    private byte[] lastKey = {};

    public RowOrder(SnapshotSource source) {
        historyInChains = source instanceof SnapshotFile file && file.isEncoded();
    }

    /** Throws {@link CorruptSnapshotException} unless this row may follow the last one. */
    public void next(Keyspace keyspace, byte[] key) {
        int order = lastKeyspace == null ? 1 : keyspace.compareTo(lastKeyspace);
        boolean sorted = !historyInChains || keyspace.role() != Keyspace.HISTORY;
        if (order < 0 || (order == 0 && sorted && Arrays.compareUnsigned(lastKey, key) >= 0)) {
            throw new CorruptSnapshotException("rows are out of order in keyspace " + keyspace);
        }
        lastKeyspace = keyspace;
        lastKey = key;
    }
}
