package io.metastore.watch;

import io.metastore.api.EtcdError;
import io.metastore.mvcc.AnswerRoom;

/**
 * The memory of one page of history. It is taken before the read, grows for the previous versions
 * of a large revision, and is corrected afterwards. One thread.
 */
final class PageRoom implements AnswerRoom {
    /** Previous versions that take more are not read at once, but as a {@link LargeRevision}. */
    private static final long PREVIOUS_BYTES_MAX = 8 << 20;

    private final AnswerRoom room;
    private final long usualBytes;
    private long takenBytes;
    private long previousBytes;

    /**
     * @param usualBytes the size of a page with ample memory. Only previous versions beyond it can
     *     be too large
     */
    PageRoom(AnswerRoom room, long pageBytes, long usualBytes) {
        this.usualBytes = usualBytes;
        this.room = room;
        resize(pageBytes);
    }

    /** Takes memory for previous versions. */
    @Override
    public void take(long bytes) {
        previousBytes += bytes;
        if (previousBytes > PREVIOUS_BYTES_MAX) {
            throw EtcdError.ANSWER_TOO_LARGE.exception();
        }
        settle(takenBytes);
    }

    /** Keeps what the page has turned out to need. */
    void settle(long bytes) {
        resize(previousBytes > usualBytes ? Math.max(bytes, previousBytes) : bytes);
    }

    private void resize(long bytes) {
        room.take(bytes - takenBytes);
        takenBytes = bytes;
    }
}
