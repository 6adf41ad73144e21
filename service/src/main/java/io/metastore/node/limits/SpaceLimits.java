package io.metastore.node.limits;

import java.util.OptionalLong;

/**
 * How much space the member may use.
 *
 * @param quotaBytes size that the state may have; negative for no limit
 * @param diskReserveBytes free disk space below which writes are rejected; 0 for no limit, empty
 *     for a reserve that suits the disk
 * @param messageBytes memory that requests and responses may take
 * @param heapBytes what the shares of the memory follow from
 */
public record SpaceLimits(
        long quotaBytes, OptionalLong diskReserveBytes, long messageBytes, long heapBytes) {
    /** The quota when none is given. */
    public static final long QUOTA_BYTES_DEFAULT = 2L << 30;

    /** With the memory engine, a quota above this is unusual: each snapshot writes all of it. */
    public static final long QUOTA_BYTES_SUGGESTED_MAX = 8L << 30;

    /** The limits with the heap of this process. */
    public SpaceLimits(long quotaBytes, OptionalLong diskReserveBytes, long messageBytes) {
        this(quotaBytes, diskReserveBytes, messageBytes, Runtime.getRuntime().maxMemory());
    }
}
