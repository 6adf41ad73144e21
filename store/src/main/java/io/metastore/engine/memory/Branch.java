package io.metastore.engine.memory;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** An inner node: its children in the order of their keys, with the number of rows in each. */
final class Branch extends TreeNode {
    final TreeNode[] children;
    final long[] counts;

    Branch(long epoch, int entriesMax) {
        super(epoch, entriesMax);
        this.children = new TreeNode[entriesMax];
        this.counts = new long[entriesMax];
    }

    /** Creates the new root after the old root was split. */
    static Branch above(TreeNode left, TreeNode right) {
        Branch branch = new Branch(left.epoch, left.entriesMax());
        branch.insert(0, left);
        branch.insert(1, right);
        return branch;
    }

    @Override
    long count() {
        long count = 0;
        for (int i = 0; i < size; i++) {
            count += counts[i];
        }
        return count;
    }

    /** The position of the only child that can contain the key. */
    int childOf(byte[] key) {
        int low = 1;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Arrays.compareUnsigned(keys[middle], key) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }

    @Override
    Branch editable(long epoch) {
        if (this.epoch == epoch) {
            return this;
        }
        Branch copy = new Branch(epoch, entriesMax());
        copy.takeFrom(this, 0, 0, size);
        copy.size = size;
        return copy;
    }

    @Override
    @Nullable TreeNode put(TreeEditor editor, byte[] key, Object value, boolean rightEdge) {
        boolean inLast = rightEdge && Arrays.compareUnsigned(keys[size - 1], key) <= 0;
        int position = inLast ? size - 1 : childOf(key);
        TreeNode child = editableChild(position, epoch);
        TreeNode split = child.put(editor, key, value, rightEdge && position == size - 1);
        if (split == null) {
            counts[position] += editor.rowsAdded();
            return null;
        }
        counts[position] = child.count();
        if (size < entriesMax()) {
            insert(position + 1, split);
            return null;
        }
        return splitAndInsert(position + 1, split, rightEdge);
    }

    private Branch splitAndInsert(int position, TreeNode child, boolean rightEdge) {
        int splitPoint = splitPoint(position, rightEdge);
        Branch right = new Branch(epoch, entriesMax());
        moveTail(splitPoint, right);
        if (position < splitPoint) {
            insert(position, child);
        } else {
            right.insert(position - splitPoint, child);
        }
        return right;
    }

    @Override
    void remove(long epoch, byte[] key, boolean rightEdge) {
        int position = childOf(key);
        boolean childOnEdge = rightEdge && position == size - 1;
        TreeNode child = editableChild(position, epoch);
        child.remove(epoch, key, childOnEdge);
        counts[position]--;
        if (child.size < child.entriesMin()) {
            mend(position, childOnEdge);
        }
    }

    /**
     * Repairs the tree after a child became too small. It merges the child with a neighbor if both
     * fit in one node, and otherwise balances the two. A small child on the right edge stays as it
     * is: balancing would leave two half-empty nodes, whereas appending keeps nodes full.
     */
    private void mend(int position, boolean childOnEdge) {
        if (size == 1) {
            if (children[0].size == 0) {
                truncate(0);
            }
            return;
        }
        int left = position == size - 1 ? position - 1 : position;
        if (children[left].size + children[left + 1].size <= entriesMax()) {
            editableChild(left, epoch).append(children[left + 1]);
            counts[left] += counts[left + 1];
            takeFrom(this, left + 2, left + 1, size - left - 2);
            truncate(size - 1);
        } else if (!childOnEdge) {
            TreeNode right = editableChild(left + 1, epoch);
            editableChild(left, epoch).balance(right);
            keys[left + 1] = right.keys[0];
            counts[left] = children[left].count();
            counts[left + 1] = right.count();
        }
    }

    private TreeNode editableChild(int position, long epoch) {
        TreeNode child = children[position].editable(epoch);
        children[position] = child;
        return child;
    }

    private void insert(int position, TreeNode child) {
        takeFrom(this, position, position + 1, size - position);
        keys[position] = child.keys[0];
        children[position] = child;
        counts[position] = child.count();
        size++;
    }

    @Override
    void takeFrom(TreeNode node, int start, int target, int entries) {
        Branch source = (Branch) node;
        System.arraycopy(source.keys, start, keys, target, entries);
        System.arraycopy(source.children, start, children, target, entries);
        System.arraycopy(source.counts, start, counts, target, entries);
    }

    @Override
    void truncate(int newSize) {
        Arrays.fill(keys, newSize, size, null);
        Arrays.fill(children, newSize, size, null);
        size = newSize;
    }
}
