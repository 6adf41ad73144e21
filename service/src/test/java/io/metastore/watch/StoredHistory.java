package io.metastore.watch;

import io.metastore.mvcc.HeldState;
import io.metastore.mvcc.HistoryFinder;
import io.metastore.mvcc.HistoryPage;
import io.metastore.mvcc.HistoryRequest;
import io.metastore.mvcc.HistorySpans;
import io.metastore.mvcc.MvccStore;
import io.metastore.mvcc.PreviousVersions;
import io.metastore.node.runtime.HeldSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The history of a real store. */
record StoredHistory(MvccStore store, List<HeldSnapshot> held) implements History {
    StoredHistory(MvccStore store) {
        this(store, new ArrayList<>());
    }

    @Override
    public HistoryPage read(HistoryRequest request, PreviousVersions previous) {
        return store.history().read(request, previous);
    }

    @Override
    public Optional<HistorySpans> lookUp(HistoryFinder.Lookup lookup) {
        return new HistoryFinder(store).lookUp(lookup);
    }

    @Override
    public long scan(long fromRevision, long toRevision, HistoryFinder.Visitor visitor) {
        return new HistoryFinder(store).scan(fromRevision, toRevision, visitor);
    }

    @Override
    public long compactRevision() {
        return store.compactRevision();
    }

    @Override
    public HeldState hold() {
        var snapshot = new HeldSnapshot(store);
        held.add(snapshot);
        return snapshot;
    }
}
