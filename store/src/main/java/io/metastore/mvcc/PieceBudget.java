package io.metastore.mvcc;

import io.metastore.api.mvccpb.KeyValue;

/**
 * The memory for one piece of a response. A piece takes versions until its budget is spent, so it
 * has at least one, and exceeds the budget by less than one. Used by one thread.
 */
public final class PieceBudget {
    private final AnswerRoom room;
    private final long bytesMax;
    private long leftBytes;

    public PieceBudget(AnswerRoom room, long bytesMax) {
        this.room = room;
        this.bytesMax = bytesMax;
        leftBytes = bytesMax;
    }

    /** For a response that must be in one piece. Only the room limits it. */
    public static PieceBudget whole(AnswerRoom room) {
        return new PieceBudget(room, Long.MAX_VALUE);
    }

    /** What a version takes in memory. */
    static long bytes(KeyValue version) {
        return version.getSerializedSize() + (long) AnswerRoom.VERSION_BYTES;
    }

    AnswerRoom room() {
        return room;
    }

    long bytesMax() {
        return bytesMax;
    }

    boolean isSpent() {
        return leftBytes <= 0;
    }

    void take(KeyValue version) {
        room.take(bytes(version));
        leftBytes -= bytes(version);
    }
}
