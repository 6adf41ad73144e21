package io.metastore.sharing;

import java.util.function.LongUnaryOperator;

/**
 * What a member uses its heap for, and the share of each use. The state may take two fifths,
 * because a member that receives a snapshot holds the old and the new state at once. The shares fit
 * together because messages lend up to half of theirs (ADR 0097). The names are labels of a metric.
 */
public enum HeapUse {
    /** What the program takes without any data, with room for write batches and the collector. */
    PROGRAM(heap -> 48L << 20),
    /** The largest state that fits on the heap, as the engine counts it. */
    STATE(heap -> Math.max(1, (heap - PROGRAM.shareBytes(heap)) / 5 * 2), heap -> 0),
    /** The live keys that RocksDB's engine keeps in memory. They only get what the others leave. */
    LIVE_KEYS(heap -> 0, heap -> heap / 8),
    /** The requests and responses of all clients, unless {@code message-memory-bytes} is set. */
    MESSAGES(heap -> heap / 4, heap -> heap / 5 * 2),
    /**
     * The entries that a leader is sending, or that a follower has yet to apply. More than 128 MiB
     * would only wait in front of a link, and time out there.
     */
    LOG(heap -> Math.min(128L << 20, heap / 16)),
    /** The entries that wait for a stalled disk. */
    UNSYNCED(LOG::shareBytes),
    /** The entries that wait for a majority. */
    UNCOMMITTED(LOG::shareBytes),
    /** The indexes of all tenants, unless {@code index-memory-bytes} is set. */
    INDEXES(heap -> heap / 10),
    /** The users and roles of "default". The other tenants together get as much. */
    USERS(heap -> heap / 16),
    /** Leases, which are objects with either engine. Users and tenants count against this, too. */
    LEASES(heap -> heap / 8, heap -> heap / 3),
    /**
     * The services of tenants. Users and leases count against this, too, and so new tenants leave a
     * quarter of the share of leases to the tenants that exist.
     */
    TENANTS(
            heap -> LEASES.shareBytes(heap, true) / 4 * 3,
            heap -> LEASES.shareBytes(heap, false) / 4 * 3),
    /** The {@link SharedCache}. */
    CACHES(heap -> heap / 100),
    /** The backups that tenants besides "default" are sending. */
    BACKUPS(heap -> heap / 16),
    /** The plans of the undos that REST and the console run. */
    UNDOS(heap -> heap / 16),
    /** The long keys of watchers, and the events that clients do not read. */
    WATCHES(heap -> heap / 16),
    /** Connections have no share: what they take is missing from the messages. */
    CONNECTIONS(heap -> 0);

    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    private final LongUnaryOperator withState;

    @SuppressWarnings("ImmutableEnumChecker")
    private final LongUnaryOperator withoutState;

    HeapUse(LongUnaryOperator share) {
        this(share, share);
    }

    HeapUse(LongUnaryOperator withState, LongUnaryOperator withoutState) {
        this.withState = withState;
        this.withoutState = withoutState;
    }

    /** The share of a use that gets the same with either engine. */
    public long shareBytes(long heapBytes) {
        long bytes = shareBytes(heapBytes, true);
        if (bytes != shareBytes(heapBytes, false)) {
            throw new IllegalStateException("the share of " + this + " depends on the engine");
        }
        return bytes;
    }

    /**
     * Its part of a heap.
     *
     * @param stateOnHeap whether the engine keeps the state on the heap
     */
    public long shareBytes(long heapBytes, boolean stateOnHeap) {
        return (stateOnHeap ? withState : withoutState).applyAsLong(heapBytes);
    }
}
