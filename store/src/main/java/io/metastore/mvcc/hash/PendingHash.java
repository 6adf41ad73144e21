package io.metastore.mvcc.hash;

import io.metastore.engine.Cursor;
import io.metastore.mvcc.row.HistoryKey;
import java.util.function.Consumer;

/**
 * The hash of a compaction that still needs the changes since the compaction before. The compaction
 * reads them anyway, and passes them on. Used by one thread.
 */
public final class PendingHash {
    private final long after;
    private final Consumer<HistoryPart> ended;
    private final RowsChecksum checksum = new RowsChecksum();

    PendingHash(long after, Consumer<HistoryPart> ended) {
        this.after = after;
        this.ended = ended;
    }

    /** Takes the next row of HISTORY. */
    public void add(Cursor row) {
        if (HistoryKey.main(row.key()) > after) {
            checksum.add(row);
        }
    }

    /** Records the hash. All rows up to the target must have been added, each once. */
    public void end() {
        ended.accept(checksum.part());
    }
}
