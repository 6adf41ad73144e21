package io.metastore.backup;

import io.metastore.engine.Engine;
import io.metastore.mvcc.CompactionState;
import io.metastore.mvcc.HistoryLoader;
import io.metastore.mvcc.MvccStore;
import io.metastore.mvcc.row.PendingRaise;

/**
 * Increases the revision of a loaded state and marks everything before it as compacted, so that
 * watchers and caches never see the revision decrease.
 */
public final class RevisionBump {
    private RevisionBump() {}

    /**
     * Starts from the highest revision that clients of the old cluster may have seen. The newest
     * row may have a lower one if a compaction has removed the last tombstones.
     */
    public static void apply(Engine engine, RestoreOptions options) {
        long distance = options.bumpRevision();
        if (distance == 0) {
            return;
        }
        try (HistoryLoader history = new HistoryLoader(engine)) {
            history.mark(Math.addExact(new MvccStore(engine).revision(), distance));
            long finished = CompactionState.of(engine).finished();
            history.end(new CompactionState(history.lastRevision(), finished));
        }
        if (options.raisedAtStart()) {
            PendingRaise.mark(engine);
        }
    }
}
