package io.metastore.engine.rocksdb;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The trees that snapshots hold. One that stays open for hours would keep a whole tree of its own.
 * So when too much has changed since it began, it loses its trees and reads the database, which has
 * the same rows. Any thread.
 */
final class HeldTrees {
    /** The trees of one snapshot. */
    static final class Hold {
        private volatile KeyTrees trees;
        private long replacedBefore;

        /** Nothing takes these trees away, so it is for a snapshot that closes at once. */
        Hold(KeyTrees trees) {
            this.trees = trees;
        }

        /** At any time, they may become {@link KeyTrees#NONE}. */
        KeyTrees trees() {
            return trees;
        }
    }

    /** The oldest first. */
    private final Set<Hold> open = new LinkedHashSet<>();

    private long replacedBytes;

    synchronized Hold hold(KeyTrees trees) {
        var hold = new Hold(trees);
        hold.replacedBefore = replacedBytes;
        open.add(hold);
        return hold;
    }

    synchronized void release(Hold hold) {
        hold.trees = KeyTrees.NONE;
        open.remove(hold);
    }

    /** Notes what newer trees have replaced, and takes the oldest away until the rest fits. */
    synchronized void replaced(long moreBytes, long bytesMax) {
        replacedBytes += moreBytes;
        while (bytes() > bytesMax) {
            release(open.iterator().next());
        }
    }

    synchronized void releaseAll() {
        open.forEach(hold -> hold.trees = KeyTrees.NONE);
        open.clear();
    }

    /** The most memory that they take besides the newest trees. */
    synchronized long bytes() {
        return open.isEmpty() ? 0 : replacedBytes - open.iterator().next().replacedBefore;
    }
}
