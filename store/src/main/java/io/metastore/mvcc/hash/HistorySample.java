package io.metastore.mvcc.hash;

import io.metastore.engine.Cursor;
import io.metastore.engine.View;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A checksum of some of the versions that earlier compactions have kept, as this member stores
 * them. Each compaction reads from another revision on, and continues with the oldest rows after
 * the newest. All members read the same versions, however far their compactions have come.
 *
 * <p>Members compare this number, so its calculation may only change with a level.
 */
final class HistorySample {
    static final long BYTES_MAX = 8 << 20;

    /** Counts in addition to the value, because small rows take time too. */
    static final int ROW_BYTES = 128;

    /** Spreads revisions that follow each other evenly: 2^64 divided by the golden ratio. */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    private final View view;
    private final SupersededVersions superseded;
    private final CRC32C checksum = new CRC32C();
    private long bytesLeft;

    /** Reads versions that were live at the compact revision of the scope. */
    HistorySample(View view, HashScope scope, long bytesMax) {
        long last = scope.compact();
        this.view = view;
        this.bytesLeft = bytesMax;
        this.superseded =
                SupersededVersions.find(
                        view, scope.finished(), last, last, SupersededVersions.REMEMBERED_MAX);
        if (last >= 0) {
            long first = Math.multiplyHigh((scope.revision() * SPREAD) >>> 1, last) * 2;
            read(first, last);
            read(0, first - 1);
        }
    }

    int checksum() {
        return (int) checksum.getValue();
    }

    /** Whether there are so few such versions that the sample has them all. */
    boolean isWhole() {
        return bytesLeft > 0;
    }

    private void read(long first, long last) {
        try (Cursor rows = HistoryPart.rows(view, first, last)) {
            while (bytesLeft > 0 && rows.next()) {
                if (HistoryHash.isKept(rows.key(), rows, superseded)) {
                    checksum.update(rows.key());
                    ByteBuffer value = rows.borrowValue();
                    bytesLeft -= ROW_BYTES + value.remaining();
                    checksum.update(value);
                }
                Interruption.check();
            }
        }
    }
}
