package io.metastore.node.browse;

import io.metastore.api.mvccpb.KeyValue;
import io.metastore.mvcc.AnswerRoom;

/**
 * Limits how much one request reads and shows. A request ends with the key that uses the budget up,
 * so it always makes progress. Used by one thread.
 */
public final class PageBudget {
    /** The size of an answer, without the last key. */
    public static final long SHOWN_BYTES_MAX = 4 << 20;

    /** The size of the values that are read, whether they are shown or not. */
    static final long READ_BYTES_MAX = 64 << 20;

    private final AnswerRoom room;
    private long shownBytes;
    private long readBytes;

    public PageBudget(AnswerRoom room) {
        this.room = room;
    }

    void read(long bytes) {
        readBytes += bytes;
    }

    /** Reserves memory for a part of the answer. */
    public void show(long bytes) {
        room.take(bytes + AnswerRoom.VERSION_BYTES);
        shownBytes += bytes;
    }

    void show(KeyValue version) {
        show(version.getSerializedSize());
    }

    long shownBytes() {
        return shownBytes;
    }

    public boolean isUsedUp() {
        return shownBytes >= SHOWN_BYTES_MAX || readBytes >= READ_BYTES_MAX;
    }
}
