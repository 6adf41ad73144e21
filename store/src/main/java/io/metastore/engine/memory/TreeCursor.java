package io.metastore.engine.memory;

import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Outline;
import io.metastore.engine.delta.Scratch;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Scans the leaves of a tree between two bounds. Compares the bounds once per leaf, not once per
 * row. The tree must not change in the meantime.
 */
final class TreeCursor implements Cursor {
    private final byte[] from;
    private final byte @Nullable [] to;
    private final int step;

    /** The branches from the root to the current leaf, and the position in each. */
    private final Branch[] path;

    private final int[] positions;

    private Leaf leaf;
    private int position;
    private int stop;
    private boolean lastLeaf;
    private byte @Nullable [] key;
    private @Nullable Object value;
    private final Scratch lent = new Scratch();

    TreeCursor(TreeNode root, byte[] from, byte @Nullable [] to, Direction direction) {
        this.from = from;
        this.to = to;
        this.step = direction == Direction.FORWARD ? 1 : -1;
        int height = height(root);
        this.path = new Branch[height];
        this.positions = new int[height];
        this.leaf = leafOf(root, step > 0 ? from : to);
        enterLeaf();
        if (to != null && Arrays.compareUnsigned(from, to) >= 0) {
            position = stop;
            lastLeaf = true;
        } else if (step > 0) {
            position = leaf.lowerBound(from);
        } else if (to != null) {
            position = leaf.lowerBound(to) - 1;
        }
    }

    @Override
    public boolean next() {
        while (position == stop) {
            if (lastLeaf || !moveToNextLeaf()) {
                lastLeaf = true;
                key = null;
                value = null;
                return false;
            }
        }
        key = leaf.keys[position];
        value = leaf.values[position];
        position += step;
        return true;
    }

    @Override
    public boolean skipTo(byte[] target) {
        if (!lastLeaf && isBelow(leaf.size - 1, target)) {
            leaf = leafOf(path.length == 0 ? leaf : path[0], target);
            enterLeaf();
        }
        position = Math.min(stop, leaf.lowerBound(target));
        return next();
    }

    @Override
    public byte[] key() {
        return current(key);
    }

    @Override
    public byte[] value() {
        byte[] bytes = Version.bytes(current(value));
        value = bytes;
        return bytes;
    }

    @Override
    public ByteBuffer borrowValue() {
        return ByteBuffer.wrap(Version.bytes(stored(), lent::atLeast), 0, valueBytes());
    }

    @Override
    public ByteBuffer peekValue() {
        return Version.view(current(value));
    }

    @Override
    public int valueBytes() {
        return Version.length(current(value));
    }

    @Override
    public @Nullable Outline outline() {
        DeltaValue delta = Version.delta(stored());
        return delta == null ? null : delta.outline();
    }

    @Override
    public boolean isWorthSharing() {
        return false;
    }

    @Override
    public void close() {
        lastLeaf = true;
        position = stop;
        key = null;
        value = null;
    }

    /** What the leaf holds for the current row, until {@link #value} is called. */
    Object stored() {
        return current(value);
    }

    private static <T> T current(@Nullable T part) {
        if (part == null) {
            throw new IllegalStateException("the cursor is not on a row");
        }
        return part;
    }

    private static int height(TreeNode root) {
        int height = 0;
        for (TreeNode node = root; node instanceof Branch branch; node = branch.children[0]) {
            height++;
        }
        return height;
    }

    private Leaf leafOf(TreeNode root, byte @Nullable [] bound) {
        TreeNode node = root;
        for (int depth = 0; node instanceof Branch branch; depth++) {
            int child = bound == null ? branch.size - 1 : branch.childOf(bound);
            path[depth] = branch;
            positions[depth] = child;
            node = branch.children[child];
        }
        return (Leaf) node;
    }

    private boolean moveToNextLeaf() {
        int depth = path.length - 1;
        while (depth >= 0 && !isChild(path[depth], positions[depth] + step)) {
            depth--;
        }
        if (depth < 0) {
            return false;
        }
        positions[depth] += step;
        TreeNode node = path[depth].children[positions[depth]];
        while (node instanceof Branch branch) {
            depth++;
            path[depth] = branch;
            positions[depth] = step > 0 ? 0 : branch.size - 1;
            node = branch.children[positions[depth]];
        }
        leaf = (Leaf) node;
        enterLeaf();
        return true;
    }

    private static boolean isChild(Branch branch, int child) {
        return child >= 0 && child < branch.size;
    }

    /** Moves to the start of the leaf, in scan direction, and finds the end of the scan in it. */
    private void enterLeaf() {
        if (step > 0) {
            position = 0;
            stop = to == null || isBelow(leaf.size - 1, to) ? leaf.size : leaf.lowerBound(to);
            lastLeaf = stop < leaf.size;
        } else {
            position = leaf.size - 1;
            stop = isBelow(0, from) ? leaf.lowerBound(from) - 1 : -1;
            lastLeaf = stop >= 0;
        }
    }

    private boolean isBelow(int row, byte[] bound) {
        return leaf.size > 0 && Arrays.compareUnsigned(leaf.keys[row], bound) < 0;
    }
}
