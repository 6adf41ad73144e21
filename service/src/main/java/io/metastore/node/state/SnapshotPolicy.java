package io.metastore.node.state;

import java.util.function.LongSupplier;

/**
 * Decides when the log has grown enough for a snapshot: after a number of entries, or when
 * replaying them would take long because of their size. An engine whose snapshots contain the whole
 * state waits until the log has reached a fair part of the size of the state, so that a large state
 * is not written again and again for a short log. Apply thread.
 */
final class SnapshotPolicy {
    /** The log behind the last snapshot has at least this fraction of the size of the state. */
    static final int STATE_FRACTION = 4;

    /** A log of this size is long enough, however few its entries. */
    static final long LOG_BYTES_MAX = 128L << 20;

    /** Writing a larger state is noticed, so it waits until the log is twice as large. */
    static final long SMALL_STATE_BYTES = 32L << 20;

    /** It waits for no more than this, because a start has to replay the log. */
    static final long REPLAY_BYTES_MAX = 384L << 20;

    /** However small an entry is, its replay takes about as long as that of so many bytes. */
    static final long ENTRY_REPLAY_BYTES = 1024;

    /** RocksDB waits for so many times the entries, because each snapshot causes merges. */
    static final int LARGE_DATABASE_FACTOR = 5;

    private final long entriesMin;
    private final boolean wholeState;
    private long entries;
    private long bytes;
    private boolean large;

    /**
     * @param wholeState whether each snapshot contains the whole state
     */
    SnapshotPolicy(long entriesMin, boolean wholeState) {
        this.entriesMin = entriesMin;
        this.wholeState = wholeState;
    }

    void applied(int entryBytes) {
        entries++;
        bytes += entryBytes;
    }

    /**
     * @param stateBytes is not asked after every entry, because that takes time on RocksDB
     */
    boolean isDue(LongSupplier stateBytes) {
        if (entries < entriesMin && bytes < LOG_BYTES_MAX) {
            return false;
        }
        if (wholeState) {
            return isWorthWriting(stateBytes.getAsLong());
        }
        large = large || stateBytes.getAsLong() > SMALL_STATE_BYTES;
        return !large || entries / LARGE_DATABASE_FACTOR >= entriesMin || bytes >= LOG_BYTES_MAX;
    }

    private boolean isWorthWriting(long stateBytes) {
        long replayBytes = bytes + entries * ENTRY_REPLAY_BYTES;
        return bytes >= stateBytes / STATE_FRACTION
                && (stateBytes <= SMALL_STATE_BYTES
                        || replayBytes >= Math.min(2 * stateBytes, REPLAY_BYTES_MAX));
    }

    void taken() {
        entries = 0;
        bytes = 0;
        large = false;
    }
}
