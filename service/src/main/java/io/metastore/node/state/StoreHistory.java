package io.metastore.node.state;

import io.metastore.mvcc.HistoryPage;
import io.metastore.mvcc.HistoryRequest;
import io.metastore.mvcc.MvccStore;
import io.metastore.mvcc.PreviousVersions;
import io.metastore.node.runtime.CorruptionGuard;
import io.metastore.watch.History;

/** The history of the store, for watchers. Any thread. */
record StoreHistory(MvccStore store, CorruptionGuard guard, ReadAhead readAhead)
        implements History {
    @Override
    public HistoryPage read(HistoryRequest request, PreviousVersions previous) {
        return guard.read(() -> store.history(readAhead::ifCold).read(request, previous));
    }

    @Override
    public long compactRevision() {
        return store.compactRevision();
    }
}
