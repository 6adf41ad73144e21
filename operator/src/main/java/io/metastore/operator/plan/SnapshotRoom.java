package io.metastore.operator.plan;

import org.jspecify.annotations.Nullable;

/**
 * The disk that a job needs for a snapshot. The quota does not bound that, because a snapshot has
 * whole values where the members have deltas. Each change restarts the verification of a backup, so
 * the figure is a power of two, and does not follow each regular compaction.
 */
public final class SnapshotRoom {
    /** The figure falls when it is more than so many times what is needed. */
    private static final int EXCESS_FACTOR_MAX = 4;

    private SnapshotRoom() {}

    /**
     * Returns the bytes, or null if the quota is enough.
     *
     * @param before the last result
     */
    public static @Nullable Long next(@Nullable Long before, Usage usage) {
        long needed = usage.expandedBytes();
        boolean suits = before != null && needed <= before && before <= EXCESS_FACTOR_MAX * needed;
        if (suits || usage.equals(Usage.UNKNOWN)) {
            return before;
        }
        if (usage.savedBytes() == 0 || needed <= usage.quotaBytes()) {
            return null;
        }
        return 2 * Long.highestOneBit(needed);
    }
}
