package io.metastore.operator.plan;

/**
 * How much of its quota a member uses.
 *
 * @param quotaBytes the quota in force, which little memory lowers; not positive if there is none
 * @param savedBytes what whole values instead of deltas would add
 */
public record Usage(long usedBytes, long quotaBytes, long savedBytes) {
    public static final Usage UNKNOWN = new Usage(0, 0, 0);

    /** About the size of a snapshot. */
    public long expandedBytes() {
        return usedBytes + savedBytes;
    }

    /** Whether this member is full, and has a lower quota than the other one. */
    boolean isWorseThan(Usage other) {
        return usedBytes >= limit() && limit() < other.limit();
    }

    private long limit() {
        return quotaBytes > 0 ? quotaBytes : Long.MAX_VALUE;
    }
}
