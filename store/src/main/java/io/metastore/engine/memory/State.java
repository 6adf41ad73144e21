package io.metastore.engine.memory;

import io.metastore.engine.Keyspace;
import java.util.Collections;
import java.util.List;

/**
 * The state after one commit. Immutable, including its trees.
 *
 * @param roots the tree of each keyspace, at its {@link Keyspace#id}
 * @param sizeBytes the size with whole values, like the next one and {@code fileBytes}
 * @param twinBytes the part of the size that belongs to tenants besides "default"
 * @param removedBytes what all rows that were ever removed or replaced have taken outside of slabs
 * @param fileBytes what the rows take in a snapshot file
 * @param slabs shared with the states before and after it, for the writer
 */
record State(
        List<TreeNode> roots,
        long appliedIndex,
        long appliedTerm,
        long sizeBytes,
        long twinBytes,
        long removedBytes,
        long fileBytes,
        Savings savings,
        Slabs slabs) {
    State {
        roots = List.copyOf(roots);
    }

    static State empty(int nodeEntriesMax, Slabs slabs) {
        TreeNode root = new Leaf(0, nodeEntriesMax);
        return new State(
                Collections.nCopies(Keyspace.values().length, root),
                0,
                0,
                0,
                0,
                0,
                0,
                new Savings(0, root),
                slabs);
    }

    long storedBytes() {
        return sizeBytes - savings.bytes();
    }

    TreeNode root(Keyspace keyspace) {
        return roots.get(keyspace.id());
    }
}
