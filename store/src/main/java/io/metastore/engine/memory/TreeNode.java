package io.metastore.engine.memory;

import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A node of a persistent B+tree. A root stands for a whole tree.
 *
 * <p>Each node belongs to the write epoch that created it. While the batch of this epoch is open,
 * it changes the node in place. After the commit the node never changes again: a later batch has
 * another epoch, so it {@linkplain #editable copies} the node once and changes the copy. So a batch
 * copies each node at most once, and every published root is a free snapshot. Persistent search
 * trees by path copying are due to Driscoll, Sarnak, Sleator and Tarjan ("Making Data Structures
 * Persistent", 1989); marking nodes with their owner, to change them in place before publication,
 * comes from Clojure's transients (Hickey, 2009).
 *
 * <p>Shape: every node except those on the right edge has at least {@link #entriesMin} entries. A
 * node on the right edge has at least one, because appending fills nodes completely before it
 * starts a new one (see {@link #splitPoint}). Only an empty root leaf has none.
 *
 * <p>Threads: any thread may read published nodes. Nodes of an open epoch belong to the writer.
 */
abstract sealed class TreeNode permits Leaf, Branch {
    /** The smallest fan-out that guarantees that a node is merged before it is empty. */
    static final int ENTRIES_MAX_LEAST = 8;

    final long epoch;

    /**
     * In a leaf: the keys of the rows. In a branch: for each child, a lower bound of its keys that
     * is greater than all keys of the previous child. Searches ignore the first one.
     */
    final byte[][] keys;

    int size;

    TreeNode(long epoch, int entriesMax) {
        this.epoch = epoch;
        this.keys = new byte[entriesMax][];
    }

    /** The number of rows below this node. */
    abstract long count();

    /** Returns this node if it belongs to the epoch, otherwise a copy that does. */
    abstract TreeNode editable(long epoch);

    /**
     * Writes a row below this node, which must be editable.
     *
     * @param rightEdge whether this is the rightmost node of its level
     * @return the new right sibling if the node had to be split, else null
     */
    abstract @Nullable TreeNode put(TreeEditor editor, byte[] key, Object value, boolean rightEdge);

    /**
     * Deletes an existing row below this node, which must be editable. The node may have too few
     * entries afterwards.
     */
    abstract void remove(long epoch, byte[] key, boolean rightEdge);

    /**
     * Copies entries from a node of the same level, which may be this one. Does not change the
     * sizes.
     */
    abstract void takeFrom(TreeNode source, int start, int target, int entries);

    /** Clears the entries from {@code newSize} on, so that they can be garbage collected. */
    abstract void truncate(int newSize);

    /** Takes over all entries of the right sibling, which must not be used afterwards. */
    final void append(TreeNode right) {
        takeFrom(right, 0, size, right.size);
        size += right.size;
    }

    /** Balances the entries of this node and its right sibling. Both must be editable. */
    final void balance(TreeNode right) {
        int half = (size + right.size) / 2;
        if (size > half) {
            moveTail(half, right);
        } else {
            int moved = half - size;
            takeFrom(right, 0, size, moved);
            size = half;
            right.takeFrom(right, moved, 0, right.size - moved);
            right.truncate(right.size - moved);
        }
    }

    /** Moves the entries from {@code start} on to the front of the right sibling. */
    final void moveTail(int start, TreeNode right) {
        int moved = size - start;
        right.takeFrom(right, 0, moved, right.size);
        right.takeFrom(this, start, 0, moved);
        right.size += moved;
        truncate(start);
    }

    final int entriesMax() {
        return keys.length;
    }

    /** Nodes with fewer entries are merged or balanced. */
    final int entriesMin() {
        return keys.length / 4;
    }

    /**
     * Where to split a full node: in the middle, or at its end if the new entry is the last one of
     * the tree. The latter is always the case in a keyspace that is ordered by revision.
     */
    final int splitPoint(int position, boolean rightEdge) {
        return rightEdge && position == size ? size : size / 2;
    }

    /**
     * The position of the first key that is greater than or equal to the given one; {@code size} if
     * there is none.
     */
    final int lowerBound(byte[] key) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Arrays.compareUnsigned(keys[middle], key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** The value of a row, or null. */
    final byte @Nullable [] get(byte[] key) {
        Object stored = stored(key);
        return stored == null ? null : Version.bytes(stored);
    }

    /** The same as its leaf holds it. */
    final @Nullable Object stored(byte[] key) {
        TreeNode node = this;
        while (node instanceof Branch branch) {
            node = branch.children[branch.childOf(key)];
        }
        return ((Leaf) node).valueOf(key);
    }

    /** The number of rows with a smaller key. */
    final long rank(byte[] key) {
        long rank = 0;
        TreeNode node = this;
        while (node instanceof Branch branch) {
            int child = branch.childOf(key);
            for (int i = 0; i < child; i++) {
                rank += branch.counts[i];
            }
            node = branch.children[child];
        }
        return rank + node.lowerBound(key);
    }

    /** The number of rows with {@code from <= key < to}. */
    final long count(byte[] from, byte @Nullable [] to) {
        long below = from.length == 0 ? 0 : rank(from);
        long end = to == null ? count() : rank(to);
        return Math.max(0, end - below);
    }

    final Cursor scan(byte[] from, byte @Nullable [] to, Direction direction) {
        return new TreeCursor(this, from, to, direction);
    }
}
