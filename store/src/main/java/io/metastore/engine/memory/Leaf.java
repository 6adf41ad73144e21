package io.metastore.engine.memory;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A leaf: rows in the order of their keys. */
final class Leaf extends TreeNode {
    /** Each is an array or a {@link Version}, or a number in {@link Savings}. */
    final Object[] values;

    Leaf(long epoch, int entriesMax) {
        super(epoch, entriesMax);
        this.values = new Object[entriesMax];
    }

    @Override
    long count() {
        return size;
    }

    @Nullable Object valueOf(byte[] key) {
        int position = lowerBound(key);
        return holds(position, key) ? values[position] : null;
    }

    @Override
    Leaf editable(long epoch) {
        if (this.epoch == epoch) {
            return this;
        }
        Leaf copy = new Leaf(epoch, entriesMax());
        copy.takeFrom(this, 0, 0, size);
        copy.size = size;
        return copy;
    }

    @Override
    @Nullable TreeNode put(TreeEditor editor, byte[] key, Object value, boolean rightEdge) {
        int position = rightEdge && isAfterAll(key) ? size : lowerBound(key);
        if (holds(position, key)) {
            editor.replaced(values[position]);
            // Keep the old key array, because others may share it.
            values[position] = value;
            return null;
        }
        if (size < entriesMax()) {
            insert(position, key, value);
            return null;
        }
        int splitPoint = splitPoint(position, rightEdge);
        Leaf right = new Leaf(epoch, entriesMax());
        moveTail(splitPoint, right);
        if (position < splitPoint) {
            insert(position, key, value);
        } else {
            right.insert(position - splitPoint, key, value);
        }
        return right;
    }

    @Override
    void remove(long epoch, byte[] key, boolean rightEdge) {
        int position = lowerBound(key);
        takeFrom(this, position + 1, position, size - position - 1);
        truncate(size - 1);
    }

    private boolean holds(int position, byte[] key) {
        return position < size && Arrays.equals(keys[position], key);
    }

    private boolean isAfterAll(byte[] key) {
        return size > 0 && Arrays.compareUnsigned(keys[size - 1], key) < 0;
    }

    private void insert(int position, byte[] key, Object value) {
        takeFrom(this, position, position + 1, size - position);
        keys[position] = key;
        values[position] = value;
        size++;
    }

    @Override
    void takeFrom(TreeNode node, int start, int target, int entries) {
        Leaf source = (Leaf) node;
        System.arraycopy(source.keys, start, keys, target, entries);
        System.arraycopy(source.values, start, values, target, entries);
    }

    @Override
    void truncate(int newSize) {
        Arrays.fill(keys, newSize, size, null);
        Arrays.fill(values, newSize, size, null);
        size = newSize;
    }
}
