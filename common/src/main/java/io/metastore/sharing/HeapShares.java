package io.metastore.sharing;

/**
 * Divides the heap. The state may take two fifths, because a member that receives a snapshot holds
 * the old and the new state at once. Requests and responses may take a quarter, or two fifths if
 * the state is not on the heap. The shares fit together because messages lend up to half of theirs
 * (ADR 0097).
 */
public final class HeapShares {
    /** What the program takes without any data, with room for write batches and the collector. */
    public static final long OWN_BYTES = 48L << 20;

    /** More would only wait in front of a link, and time out there. */
    private static final long LOG_BYTES_MAX = 128L << 20;

    private HeapShares() {}

    /** The memory for the long keys of watchers, and for the events that clients do not read. */
    public static long watchBytes(long heapBytes) {
        return heapBytes / 16;
    }

    /**
     * @param setting {@code index-memory-bytes}
     */
    public static long indexBytes(long setting, long heapBytes) {
        return setting > 0 ? setting : heapBytes / 10;
    }

    /**
     * The memory for the entries that a leader is sending, or that a follower has yet to apply. As
     * much again may wait for a stalled disk, and as much for a majority.
     */
    public static long logBytes(long heapBytes) {
        return Math.min(LOG_BYTES_MAX, heapBytes / 16);
    }

    /** The memory for the users and roles of "default", and as much for the other tenants. */
    public static long usersBytes(long heapBytes) {
        return heapBytes / 16;
    }

    /**
     * The memory for users, leases and tenants together, which are objects on the heap with either
     * engine.
     *
     * @param besideState whether the state is on the heap, too
     */
    public static long residentBytes(long heapBytes, boolean besideState) {
        return besideState ? heapBytes / 8 : heapBytes / 3;
    }

    /** The size of the {@link SharedCache}. */
    public static long cacheBytes(long heapBytes) {
        return heapBytes / 100;
    }

    /** The memory for the backups that tenants besides "default" are sending. */
    public static long backupBytes(long heapBytes) {
        return heapBytes / 16;
    }

    /** The largest state that fits on the heap, as the engine counts it. */
    public static long stateBytes(long heapBytes) {
        return Math.max(1, (heapBytes - OWN_BYTES) / 5 * 2);
    }

    /**
     * The memory for the requests and responses of all clients.
     *
     * @param besideState whether the state is on the heap, too
     */
    public static long messageBytes(long heapBytes, boolean besideState) {
        return besideState ? heapBytes / 4 : heapBytes / 5 * 2;
    }
}
