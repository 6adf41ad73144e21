package io.metastore.operator.plan;

import org.jspecify.annotations.Nullable;

/**
 * The disk that a tool needs for a snapshot. The quota does not bound that, because a snapshot has
 * whole values where the members have deltas. Each change restarts the backup agent, so the figure
 * grows in powers of two, and stays after a compaction.
 */
public final class SnapshotRoom {
    private SnapshotRoom() {}

    /**
     * Returns the bytes, or null as long as the quota has always been enough.
     *
     * @param before the last result
     */
    public static @Nullable Long next(@Nullable Long before, Usage usage) {
        long needed = usage.expandedBytes();
        if (usage.savedBytes() == 0
                || needed <= usage.quotaBytes()
                || (before != null && needed <= before)) {
            return before;
        }
        return 2 * Long.highestOneBit(needed);
    }
}
