package io.metastore.mvcc;

import io.metastore.engine.View;
import io.metastore.mvcc.row.MetaRows;

/**
 * The compactions of a state: the one that reads see, and the one whose rows are removed.
 *
 * @param scheduled the compact revision as reads see it; -1 if there is none
 * @param finished the compact revision whose superseded versions have all been removed; -1 if there
 *     is none
 */
public record CompactionState(long scheduled, long finished) {
    /** No compaction so far. */
    public static final CompactionState NEVER =
            new CompactionState(MetaRows.NEVER_COMPACTED, MetaRows.NEVER_COMPACTED);

    /** Rejects a compaction that finished before it was scheduled. */
    public CompactionState {
        if (finished > scheduled) {
            throw new IllegalArgumentException(
                    "compaction to " + finished + " finished, to " + scheduled + " scheduled");
        }
    }

    /** Reads the compactions of {@code view}. */
    public static CompactionState of(View view) {
        return new CompactionState(MetaRows.compact(view), MetaRows.compacted(view));
    }
}
