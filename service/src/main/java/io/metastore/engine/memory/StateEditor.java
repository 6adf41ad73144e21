package io.metastore.engine.memory;

import io.metastore.engine.Keyspace;
import java.util.Arrays;
import java.util.List;

/** Creates the next state from the current one in one write epoch. Confined to the writer. */
final class StateEditor {
    /**
     * Memory overhead of a row: two array headers with padding, and two slots in a leaf that is two
     * thirds full.
     */
    private static final int ROW_OVERHEAD_BYTES = 52;

    private final TreeEditor[] trees;
    private long appliedIndex;
    private long appliedTerm;
    private long sizeBytes;

    StateEditor(State base, long epoch) {
        this.trees = new TreeEditor[base.roots().size()];
        Arrays.setAll(trees, i -> new TreeEditor(base.roots().get(i), epoch));
        this.appliedIndex = base.appliedIndex();
        this.appliedTerm = base.appliedTerm();
        this.sizeBytes = base.sizeBytes();
    }

    TreeNode root(Keyspace keyspace) {
        return trees[keyspace.id()].root();
    }

    void put(Keyspace keyspace, byte[] key, byte[] value) {
        byte[] replaced = trees[keyspace.id()].put(key, value);
        if (replaced != null) {
            sizeBytes -= rowBytes(keyspace, key, replaced);
        }
        sizeBytes += rowBytes(keyspace, key, value);
    }

    void delete(Keyspace keyspace, byte[] key) {
        byte[] removed = trees[keyspace.id()].remove(key);
        if (removed != null) {
            sizeBytes -= rowBytes(keyspace, key, removed);
        }
    }

    void applied(long index, long term) {
        if (index < appliedIndex || term < appliedTerm) {
            throw new IllegalArgumentException(
                    "applied index and term must not go down from %d/%d to %d/%d"
                            .formatted(appliedIndex, appliedTerm, index, term));
        }
        appliedIndex = index;
        appliedTerm = term;
    }

    /** Returns the new state and ends the epoch. */
    State finish() {
        var roots = new TreeNode[trees.length];
        Arrays.setAll(roots, i -> trees[i].root());
        return new State(List.of(roots), appliedIndex, appliedTerm, sizeBytes);
    }

    /** The size of a row. The values of LATEST count as part of their HISTORY rows. */
    static long rowBytes(Keyspace keyspace, byte[] key, byte[] value) {
        int valueBytes = keyspace == Keyspace.LATEST ? 0 : value.length;
        return (long) key.length + valueBytes + ROW_OVERHEAD_BYTES;
    }
}
