package io.metastore.operator.plan;

/**
 * How much of its quota a member uses.
 *
 * @param quotaBytes the quota in force, which little memory lowers; not positive if there is none
 */
public record Usage(long usedBytes, long quotaBytes) {
    public static final Usage UNKNOWN = new Usage(0, 0);

    /** Whether this member is full, and has a lower quota than the other one. */
    boolean isWorseThan(Usage other) {
        return usedBytes >= limit() && limit() < other.limit();
    }

    private long limit() {
        return quotaBytes > 0 ? quotaBytes : Long.MAX_VALUE;
    }
}
