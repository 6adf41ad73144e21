package io.metastore.watch;

import io.metastore.mvcc.HeldState;
import io.metastore.mvcc.HistoryFinder;
import io.metastore.mvcc.HistoryPage;
import io.metastore.mvcc.HistoryRequest;
import io.metastore.mvcc.HistorySpans;
import io.metastore.mvcc.PreviousVersions;
import java.util.Optional;

/** The history of the store, for watchers that are behind. Called by {@link PageReads}. */
public interface History {
    /**
     * Reads changes in order of revision and, within one, of operation.
     *
     * <p>A page contains whole revisions only, and at least the first requested one. It may end
     * before any limit is reached, so that a long part without matches can be read in steps. The
     * store already shows every revision up to {@link HistoryRequest#toRevision()}.
     *
     * @throws io.metastore.api.EtcdException {@code COMPACTED} if {@link
     *     HistoryRequest#fromRevision()} is less than the compact revision. The compact revision
     *     itself is still readable. {@code ANSWER_TOO_LARGE} or {@code TOO_MANY_REQUESTS} if the
     *     previous versions of the first revision do not fit into their room
     */
    HistoryPage read(HistoryRequest request, PreviousVersions previous);

    /**
     * Opens a state for a revision that {@link #read} has found too large. It does no work, so any
     * thread may call it.
     */
    default HeldState hold() {
        throw new IllegalStateException("this history has no large revisions");
    }

    /** See {@link HistoryFinder#lookUp}. */
    Optional<HistorySpans> lookUp(HistoryFinder.Lookup lookup);

    /** See {@link HistoryFinder#scan}. */
    long scan(long fromRevision, long toRevision, HistoryFinder.Visitor visitor);

    /** The compact revision; less than 1 if there is none. */
    long compactRevision();
}
