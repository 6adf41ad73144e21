package io.metastore.raft.jraft;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/**
 * Counts the entries that this member has applied and its disk has yet to sync. The library keeps
 * them in memory, and each may take a slot of its queue for the disk. Any thread.
 */
final class UnsyncedEntries {
    /** The other slots are for entries that are not applied yet. */
    static final int ENTRIES_MAX = JRaftOptions.QUEUE_ENTRIES / 8 * 7;

    /** What the library keeps with each entry. */
    static final int OVERHEAD_BYTES = 512;

    private record Held(long index, int bytes) {}

    private final long bytesMax;
    private final LongSupplier syncedIndex;
    private final Deque<Held> held = new ArrayDeque<>();
    private long bytes;

    UnsyncedEntries(long bytesMax, LongSupplier syncedIndex) {
        this.bytesMax = bytesMax;
        this.syncedIndex = syncedIndex;
    }

    synchronized void applied(long index, int entryBytes) {
        if (index > forgetSynced()) {
            var entry = new Held(index, OVERHEAD_BYTES + entryBytes);
            held.add(entry);
            bytes += entry.bytes();
        }
    }

    synchronized long bytes() {
        forgetSynced();
        return bytes;
    }

    /** Whether further entries have to wait for the disk. */
    synchronized boolean isFull() {
        return bytes() >= bytesMax || held.size() >= ENTRIES_MAX;
    }

    /** Whether it is time to hand over, while there is still room for the writes until then. */
    synchronized boolean isNearlyFull() {
        return bytes() >= bytesMax / 4 * 3 || held.size() >= ENTRIES_MAX / 4 * 3;
    }

    private long forgetSynced() {
        long synced = syncedIndex.getAsLong();
        while (!held.isEmpty() && held.getFirst().index() <= synced) {
            bytes -= held.removeFirst().bytes();
        }
        return synced;
    }
}
