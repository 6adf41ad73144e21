package io.metastore.node.state;

import io.metastore.mvcc.HeldState;
import io.metastore.mvcc.HistoryFinder;
import io.metastore.mvcc.HistoryPage;
import io.metastore.mvcc.HistoryRequest;
import io.metastore.mvcc.HistorySpans;
import io.metastore.mvcc.MvccStore;
import io.metastore.mvcc.PreviousVersions;
import io.metastore.mvcc.ReadTxn;
import io.metastore.node.runtime.CorruptionGuard;
import io.metastore.node.runtime.HeldSnapshot;
import io.metastore.node.runtime.TaskScheduler;
import io.metastore.watch.History;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The history of the store, for watchers. Any thread. */
record StoreHistory(
        MvccStore store, CorruptionGuard guard, ReadAhead readAhead, @Nullable TaskScheduler timer)
        implements History {
    @Override
    public HistoryPage read(HistoryRequest request, PreviousVersions previous) {
        return guard.read(() -> store.history(readAhead::ifCold).read(request, previous));
    }

    @Override
    public Optional<HistorySpans> lookUp(HistoryFinder.Lookup lookup) {
        return guard.read(() -> new HistoryFinder(store).lookUp(lookup));
    }

    @Override
    public long scan(long fromRevision, long toRevision, HistoryFinder.Visitor visitor) {
        return guard.read(() -> new HistoryFinder(store).scan(fromRevision, toRevision, visitor));
    }

    @Override
    public long compactRevision() {
        return store.compactRevision();
    }

    @Override
    public HeldState hold() {
        var snapshot = new HeldSnapshot(store);
        if (timer != null) {
            snapshot.releaseWhenIdle(timer);
        }
        return new HeldState() {
            @Override
            public <T> T read(Function<ReadTxn, T> reader) {
                return guard.read(() -> snapshot.read(reader));
            }

            @Override
            public void close() {
                snapshot.close();
            }
        };
    }
}
