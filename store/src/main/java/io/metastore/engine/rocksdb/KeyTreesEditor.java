package io.metastore.engine.rocksdb;

import io.metastore.engine.Keyspace;
import io.metastore.engine.memory.RowTree;
import io.metastore.engine.memory.ValueCache;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes the next {@link KeyTrees}. Before {@link #updateValues}, it changes nothing that anybody
 * else can see, so it may be abandoned. Confined to the writer.
 */
final class KeyTreesEditor {
    /** About what a change copies of a tree with a million rows. */
    private static final int PATH_BYTES = 2048;

    private final Part plain;
    private final Part twin;
    private final List<LargeRow> removed = new ArrayList<>();
    private final List<RowChange> added = new ArrayList<>();
    private long replacedBytes;

    private static final class Part {
        final RowTree.Editor rows;
        byte @Nullable [] end;
        long heapBytes;

        Part(KeyTree tree) {
            rows = tree.rows.edit();
            end = tree.end;
            heapBytes = tree.heapBytes;
        }

        KeyTree build() {
            return new KeyTree(rows.build(), end, heapBytes);
        }
    }

    KeyTreesEditor(KeyTrees base) {
        plain = new Part(base.plain());
        twin = new Part(base.twin());
    }

    /** Ignores a change beyond the end of its tree. */
    void apply(RowChange change) {
        Part part = part(change.latest);
        if (!KeyTree.isBelow(change.key, part.end)) {
            return;
        }
        if (change.row == null) {
            forget(part, change.key, part.rows.remove(change.key));
            return;
        }
        forget(part, change.key, part.rows.put(change.key, change.row));
        part.heapBytes += change.heapBytes();
        if (change.largeValue != null) {
            added.add(change);
        }
    }

    /** Raises the end of a tree. The caller must then apply all rows between the two ends. */
    void extend(Keyspace latest, byte @Nullable [] end) {
        part(latest).end = end;
    }

    /** Lowers the end of the larger tree, row by row, until both fit. */
    void trimTo(long heapBytes) {
        while (plain.heapBytes + twin.heapBytes > heapBytes) {
            Part larger = plain.heapBytes > twin.heapBytes ? plain : twin;
            byte[] last = larger.rows.lastKey();
            forget(larger, last, larger.rows.remove(last));
            larger.end = last;
        }
    }

    KeyTrees build() {
        return new KeyTrees(plain.build(), twin.build());
    }

    /** The most memory that only earlier trees need because of these changes. */
    long replacedBytes() {
        return replacedBytes;
    }

    /**
     * Makes the slabs follow the trees, once those are published. An earlier state thus keeps no
     * slab, and reads a superseded value from the database.
     */
    void updateValues(ValueCache values) {
        if (removed.isEmpty() && added.isEmpty()) {
            return;
        }
        removed.forEach(row -> values.retire(row.slot));
        for (RowChange change : added) {
            if (change.row instanceof LargeRow row && change.largeValue != null) {
                values.put(row.slot, change.largeValue);
            }
        }
        values.tidy();
    }

    private void forget(Part part, byte[] key, @Nullable Object row) {
        long bytes = row == null ? 0 : KeyTree.heapBytes(key, row);
        part.heapBytes -= bytes;
        replacedBytes += bytes + PATH_BYTES;
        if (row instanceof LargeRow large) {
            removed.add(large);
        }
    }

    private Part part(Keyspace latest) {
        return latest.isTwin() ? twin : plain;
    }
}
