package io.metastore.engine.memory;

import io.metastore.engine.Direction;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map from keys to objects, on the tree of the memory engine. Keys compare as unsigned
 * bytes. Any thread.
 */
public final class RowTree {
    /** What a row takes besides the bytes of its key and value. */
    public static final int ROW_OVERHEAD_BYTES = StateEditor.ROW_OVERHEAD_BYTES;

    public static final RowTree EMPTY = new RowTree(new Leaf(0, MemoryEngine.NODE_ENTRIES_MAX), 0);

    private final TreeNode root;

    /** No node of the tree has a higher one, so a change in the next epoch copies what it edits. */
    private final long epoch;

    private RowTree(TreeNode root, long epoch) {
        this.root = root;
        this.epoch = epoch;
    }

    public @Nullable Object get(byte[] key) {
        return root.stored(key);
    }

    public long size() {
        return root.count();
    }

    /** The number of rows with {@code from <= key < to}, in logarithmic time. */
    public long count(byte[] from, byte @Nullable [] to) {
        return root.count(from, to);
    }

    /** The rows with {@code from <= key < to}. */
    public Walk walk(byte[] from, byte @Nullable [] to, Direction direction) {
        return new Walk(new TreeCursor(root, from, to, direction));
    }

    /** Begins another tree with the rows of this one, which stays as it is. */
    public Editor edit() {
        return new Editor(root, epoch + 1);
    }

    /** Moves like a {@link io.metastore.engine.Cursor}. Used by one thread. */
    public static final class Walk {
        private final TreeCursor rows;

        private Walk(TreeCursor rows) {
            this.rows = rows;
        }

        public boolean next() {
            return rows.next();
        }

        public boolean skipTo(byte[] key) {
            return rows.skipTo(key);
        }

        public byte[] key() {
            return rows.key();
        }

        public Object value() {
            return rows.stored();
        }

        /** Leaves the current row, and all that follow. */
        public void end() {
            rows.close();
        }
    }

    /** Copies each node that it changes once. Used by one thread. */
    public static final class Editor {
        private TreeEditor tree;
        private long epoch;

        private Editor(TreeNode root, long epoch) {
            this.tree = new TreeEditor(root, epoch);
            this.epoch = epoch;
        }

        /** Returns the previous value, or null. */
        public @Nullable Object put(byte[] key, Object value) {
            return tree.put(key, value);
        }

        /** Returns the previous value, or null. */
        public @Nullable Object remove(byte[] key) {
            return tree.remove(key);
        }

        /** The highest key. The tree must have a row. */
        public byte[] lastKey() {
            try (var rows = new TreeCursor(tree.root(), new byte[0], null, Direction.BACKWARD)) {
                rows.next();
                return rows.key();
            }
        }

        /** The tree as it is now. Later changes do not affect it. */
        public RowTree build() {
            var built = new RowTree(tree.root(), epoch);
            tree = new TreeEditor(built.root, ++epoch);
            return built;
        }
    }
}
