package io.metastore.mvcc;

import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.mvcc.row.BigEndian;
import io.metastore.mvcc.row.MetaRows;
import io.metastore.mvcc.row.Revision;
import org.jspecify.annotations.Nullable;

/**
 * The progress of the current compaction.
 *
 * @param target the compact revision
 * @param next where the scan of HISTORY continues
 */
record CompactionProgress(long target, Revision next) {
    private static final int LENGTH = 3 * Long.BYTES;

    /** Returns the next work in {@code view}, or null if all compactions are finished. */
    static @Nullable CompactionProgress of(View view) {
        byte[] row = view.get(Keyspace.META, MetaRows.COMPACTING);
        if (row != null) {
            return parse(row);
        }
        long target = MetaRows.compact(view);
        long finished = MetaRows.compacted(view);
        return target == finished
                ? null
                : new CompactionProgress(target, new Revision(Math.max(0, finished), 0));
    }

    /**
     * Whether a step from here may be applied to {@code view}. A compaction that was requested
     * meanwhile does not stop this one from beginning: a member whose first step takes longer than
     * the time between two compactions would never remove anything.
     */
    boolean isStillDue(View view) {
        CompactionProgress due = of(view);
        if (due == null || view.get(Keyspace.META, MetaRows.COMPACTING) != null) {
            return equals(due);
        }
        return due.next.equals(next) && due.target >= target;
    }

    byte[] toRow() {
        byte[] row = new byte[LENGTH];
        BigEndian.put(row, 0, target);
        BigEndian.put(row, Long.BYTES, next.main());
        BigEndian.put(row, 2 * Long.BYTES, next.sub());
        return row;
    }

    private static CompactionProgress parse(byte[] row) {
        return new CompactionProgress(
                BigEndian.get(row, 0),
                new Revision(BigEndian.get(row, Long.BYTES), BigEndian.get(row, 2 * Long.BYTES)));
    }
}
