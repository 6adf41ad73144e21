package io.metastore.node.limits;

/**
 * Divides the heap. The state may take two fifths, because a member that receives a snapshot holds
 * the old and the new state at once. Requests and responses may take a quarter, or two fifths if
 * the state is not on the heap. The rest is for the log, write batches and the garbage collector.
 */
public final class HeapShares {
    /** What the program takes without any data. */
    private static final long OWN_BYTES = 48L << 20;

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

    /** The memory for users and roles; see {@link UserLimits}. */
    static long usersBytes(long heapBytes) {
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
