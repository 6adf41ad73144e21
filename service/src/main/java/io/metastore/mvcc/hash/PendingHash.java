package io.metastore.mvcc.hash;

import io.metastore.mvcc.row.HistoryKey;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * The hash of a compaction that still needs the changes since the compaction before. The compaction
 * reads them anyway, and passes them on. Used by one thread.
 */
public final class PendingHash {
    private final long after;
    private final Consumer<HistoryPart> ended;
    private final CRC32C checksum = new CRC32C();
    private long bytes;

    PendingHash(long after, Consumer<HistoryPart> ended) {
        this.after = after;
        this.ended = ended;
    }

    /** Takes the next row of HISTORY, and consumes the buffer. */
    public void add(byte[] key, ByteBuffer value) {
        if (HistoryKey.main(key) > after) {
            bytes += key.length + value.remaining();
            checksum.update(key);
            checksum.update(value);
        }
    }

    /** Records the hash. All rows up to the target must have been added, each once. */
    public void end() {
        ended.accept(new HistoryPart((int) checksum.getValue(), bytes));
    }
}
