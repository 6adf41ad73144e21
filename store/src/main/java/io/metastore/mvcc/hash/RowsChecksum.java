package io.metastore.mvcc.hash;

import io.metastore.engine.Cursor;
import io.metastore.engine.Outline;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The CRC32C over key and whole value of rows of HISTORY. It does not rebuild a value from deltas,
 * but joins in the checksum that the delta has of it. One thread.
 */
final class RowsChecksum {
    /** All up to the last delta. */
    private HistoryPart earlier = new HistoryPart(0, 0);

    private final CRC32C recent = new CRC32C();
    private long recentBytes;

    void add(Cursor row) {
        Outline outline = row.outline();
        add(ByteBuffer.wrap(row.key()));
        if (outline == null) {
            add(row.borrowValue());
        } else {
            earlier = part().followedBy(new HistoryPart(outline.checksum(), row.valueBytes()));
            recent.reset();
            recentBytes = 0;
        }
    }

    /** Consumes the buffer. */
    void add(ByteBuffer bytes) {
        recentBytes += bytes.remaining();
        recent.update(bytes);
    }

    HistoryPart part() {
        return earlier.followedBy(new HistoryPart((int) recent.getValue(), recentBytes));
    }
}
