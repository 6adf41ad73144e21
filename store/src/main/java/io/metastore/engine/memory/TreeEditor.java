package io.metastore.engine.memory;

import org.jspecify.annotations.Nullable;

/** Changes one tree in one write epoch. Confined to the writer. */
final class TreeEditor {
    private final long epoch;
    private TreeNode root;
    private @Nullable Object replaced;

    TreeEditor(TreeNode root, long epoch) {
        this.root = root;
        this.epoch = epoch;
    }

    /** The current tree. It may change in place until the epoch ends. */
    TreeNode root() {
        return root;
    }

    /** Writes a row and returns its previous value, or null. */
    @Nullable Object put(byte[] key, Object value) {
        replaced = null;
        root = root.editable(epoch);
        TreeNode split = root.put(this, key, value, true);
        if (split != null) {
            root = Branch.above(root, split);
        }
        return replaced;
    }

    /** Deletes a row and returns its previous value, or null if it did not exist. */
    @Nullable Object remove(byte[] key) {
        Object value = root.stored(key);
        if (value == null) {
            // Look it up first, so that deleting a missing row copies no nodes.
            return null;
        }
        root = root.editable(epoch);
        root.remove(epoch, key, true);
        while (root instanceof Branch branch && branch.size == 1) {
            root = branch.children[0];
        }
        return value;
    }

    /** Called by the leaf when it replaces the value of a row. */
    void replaced(Object value) {
        replaced = value;
    }

    /** The number of rows that the current put adds: 0 if it replaces a value, otherwise 1. */
    int rowsAdded() {
        return replaced == null ? 1 : 0;
    }
}
