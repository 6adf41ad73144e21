package io.metastore.bbolt;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Iterates over the rows of a tree and verifies their order: within pages, between pages, and
 * against the keys in branches. Every page below the root must have at least one row, so the cursor
 * detects cycles and duplicate references immediately. Starts before the first row. Used by one
 * thread.
 */
public final class BoltCursor {
    /** More levels than any valid file can have, as each level multiplies the number of pages. */
    private static final int DEPTH_MAX = 64;

    private static final byte[] BEFORE_ALL = {};

    private final FilePages pages;
    private final int rowFlags;
    private final List<Step> path = new ArrayList<>();
    private byte[] key = BEFORE_ALL;
    private byte[] value = BEFORE_ALL;

    /** A lower bound for the next key. */
    private byte[] lowerBound = BEFORE_ALL;

    /**
     * Iterates over the tree below {@code root}.
     *
     * @param rowFlags the flags that all rows must have
     */
    BoltCursor(FilePages pages, Page root, int rowFlags) {
        this.pages = pages;
        this.rowFlags = rowFlags;
        path.add(new Step(root));
    }

    /**
     * Moves to the next row. Returns false if there is none.
     *
     * @throws CorruptBoltException if the next part of the file is damaged
     */
    public boolean next() {
        while (!path.isEmpty()) {
            Step step = path.get(path.size() - 1);
            if (++step.index >= step.page.count()) {
                path.remove(path.size() - 1);
            } else if (step.page.isLeaf()) {
                take(step.page, step.index);
                return true;
            } else {
                descend(step.page, step.index);
            }
        }
        return false;
    }

    /** The key of the current row. */
    public byte[] key() {
        return key;
    }

    /** The value of the current row. */
    public byte[] value() {
        return value;
    }

    private void take(Page page, int index) {
        byte[] nextKey = page.key(index);
        if (Arrays.compareUnsigned(key, nextKey) >= 0
                || Arrays.compareUnsigned(lowerBound, nextKey) > 0) {
            throw page.corrupt("key " + index + " is out of order");
        }
        if (page.flags(index) != rowFlags) {
            throw page.corrupt(
                    "element " + index + " has flags " + page.flags(index) + ", not " + rowFlags);
        }
        key = nextKey;
        value = page.value(index);
    }

    private void descend(Page branch, int index) {
        byte[] firstKey = branch.key(index);
        boolean afterLastRow = key.length == 0 || Arrays.compareUnsigned(key, firstKey) < 0;
        if (!afterLastRow || Arrays.compareUnsigned(lowerBound, firstKey) > 0) {
            throw branch.corrupt("key " + index + " is out of order");
        }
        lowerBound = firstKey;
        long child = branch.child(index);
        for (Step step : path) {
            if (step.page.id() == child) {
                throw branch.corrupt("page " + child + " is its own ancestor");
            }
        }
        if (path.size() == DEPTH_MAX) {
            throw branch.corrupt("more than " + DEPTH_MAX + " levels");
        }
        Page page = pages.page(child);
        if (page.count() == 0) {
            throw page.corrupt("empty below the root");
        }
        path.add(new Step(page));
    }

    /** A page on the path from the root to the current row, and the current element in it. */
    private static final class Step {
        final Page page;
        int index = -1;

        Step(Page page) {
            this.page = page;
        }
    }
}
