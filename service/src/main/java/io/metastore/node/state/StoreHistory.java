package io.metastore.node.state;

import io.metastore.mvcc.HistoryPage;
import io.metastore.mvcc.HistoryReader;
import io.metastore.mvcc.HistoryRequest;
import io.metastore.mvcc.MvccStore;
import io.metastore.mvcc.PreviousVersions;
import io.metastore.node.runtime.CorruptionGuard;
import io.metastore.watch.History;

/** The history of the store, for watchers. Any thread. */
final class StoreHistory implements History {
    private final MvccStore store;
    private final HistoryReader reader;
    private final CorruptionGuard guard;

    StoreHistory(MvccStore store, CorruptionGuard guard) {
        this.store = store;
        this.guard = guard;
        this.reader = store.history();
    }

    @Override
    public HistoryPage read(HistoryRequest request, PreviousVersions previous) {
        return guard.read(() -> reader.read(request, previous));
    }

    @Override
    public long compactRevision() {
        return store.compactRevision();
    }
}
