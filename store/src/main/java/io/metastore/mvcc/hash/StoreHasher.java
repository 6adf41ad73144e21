package io.metastore.mvcc.hash;

import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.engine.Engine;
import io.metastore.engine.Snapshot;
import io.metastore.engine.View;
import io.metastore.mvcc.row.MetaRows;
import io.metastore.mvcc.row.Revisions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Computes the hashes by which members compare their history.
 *
 * <p>Each hash is computed from a snapshot in bounded memory, without blocking writes. The time it
 * takes grows with the store, except for that of a compaction. Any thread. If the thread is
 * interrupted, the methods throw a {@link java.util.concurrent.CancellationException}.
 */
public final class StoreHasher {
    /** A compaction reads up to so many bytes of the earlier history for its hash. */
    public static final long COMPACTION_BYTES_MAX = HistorySample.BYTES_MAX;

    private final Engine engine;
    private final long sampleBytesMax;
    private final CompactionHashes compactions = new CompactionHashes();

    public StoreHasher(Engine engine) {
        this(engine, HistorySample.BYTES_MAX);
    }

    StoreHasher(Engine engine, long sampleBytesMax) {
        this.sampleBytesMax = sampleBytesMax;
        this.engine = engine;
    }

    /**
     * Returns the hash at a revision, which is the same that etcd computes. For the revision of a
     * recent compaction, this is the hash of that compaction; see {@link CompactionHash#etcd}.
     *
     * @param revision 0 for the current one. For a negative one, the hash covers no rows
     * @throws EtcdException COMPACTED or FUTURE_REVISION if the revision cannot be read
     */
    public HashAnswer at(long revision) {
        CompactionHash recorded = compactions.at(revision);
        try (Snapshot snapshot = engine.pinnedSnapshot()) {
            StoreHash known = recorded == null ? null : recorded.etcd(snapshot);
            Revisions revisions = Revisions.of(snapshot);
            StoreHash hash = known != null ? known : compute(snapshot, revisions, revision);
            return new HashAnswer(hash, revisions.current());
        }
    }

    /** Like {@link #at}, but always computes the hash. */
    public HashAnswer computedAt(long revision) {
        try (Snapshot snapshot = engine.pinnedSnapshot()) {
            Revisions revisions = Revisions.of(snapshot);
            return new HashAnswer(compute(snapshot, revisions, revision), revisions.current());
        }
    }

    /** Returns the hash of the whole replicated state; see {@link StateHash}. */
    public HashAnswer ofState() {
        try (Snapshot snapshot = engine.pinnedSnapshot()) {
            return StateHash.of(snapshot);
        }
    }

    /**
     * Returns the hash that members compare for the compaction to a revision, or null if this
     * member does not have it.
     */
    public @Nullable HashAnswer ofCompaction(long revision) {
        CompactionHash hash = compactions.at(revision);
        return hash == null ? null : new HashAnswer(hash.compared(), MetaRows.revision(engine));
    }

    /** The hashes of the most recent compactions since the start, newest first. */
    public List<StoreHash> compactionsNewestFirst() {
        return compactions.comparedNewestFirst();
    }

    /**
     * Begins the hash of a compaction. {@code view} must still have all rows that it will remove.
     *
     * @return null if the hash needs nothing more from the compaction
     */
    public @Nullable PendingHash compactionBegins(View view, long target) {
        // In a state from before this row existed, the previous compact revision is unknown.
        boolean known = MetaRows.compactBefore(view) >= MetaRows.compacted(view);
        if (known && target == MetaRows.compact(view)) {
            var scope =
                    new HashScope(
                            MetaRows.compacted(view),
                            MetaRows.compactBefore(view),
                            target,
                            HashScope.Kept.LIVING_OR_JUST_DELETED);
            return CompactionHash.begin(view, scope, sampleBytesMax, compactions::add);
        }
        return null;
    }

    private static StoreHash compute(View view, Revisions revisions, long requested) {
        if (requested > revisions.current()) {
            throw new EtcdException(EtcdError.FUTURE_REVISION);
        }
        if (requested > 0 && requested < revisions.compact()) {
            throw new EtcdException(EtcdError.COMPACTED);
        }
        long revision = requested == 0 ? revisions.current() : requested;
        var scope =
                new HashScope(
                        MetaRows.compacted(view),
                        revisions.compact(),
                        revision,
                        HashScope.Kept.LIVING);
        return HistoryHash.of(view, scope);
    }
}
