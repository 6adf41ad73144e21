package io.metastore.mvcc;

import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.Snapshot;
import io.metastore.engine.WriteBatch;
import io.metastore.mvcc.hash.PendingHash;
import io.metastore.mvcc.hash.StoreHasher;
import io.metastore.mvcc.row.MetaRows;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Removes the versions that compactions have made unreadable, in steps of bounded size. The
 * progress is stored in a row, so the compactor continues after a restart or a restore. A
 * compaction that is requested in the meantime starts when the current one is finished.
 *
 * <p>Called by one thread, which decides how long to pause between steps. A step plans on a
 * snapshot and holds the engine's write batch only to remove the rows. This is safe because nothing
 * else changes rows at or below a compacted revision, except a restore. Each step compares the
 * progress before it removes anything.
 */
public final class Compactor {
    private final Engine engine;
    private final @Nullable StoreHasher hasher;
    private final int stepRowsMax;
    private final LongAdder removedVersions = new LongAdder();
    private @Nullable PendingHash hash;
    private long stepRevisions;

    /** Up to where {@link #hash} has got the rows. */
    private @Nullable CompactionProgress hashed;

    /**
     * A compactor of {@code store}.
     *
     * @param stepRowsMax the number of history rows that one step scans
     */
    public Compactor(MvccStore store, int stepRowsMax) {
        this(store.engine(), store.hasher(), stepRowsMax);
    }

    /** A compactor that records its hashes in {@code hasher}; without one, it hashes nothing. */
    public Compactor(Engine engine, @Nullable StoreHasher hasher, int stepRowsMax) {
        if (stepRowsMax < 1) {
            throw new IllegalArgumentException("stepRowsMax " + stepRowsMax);
        }
        this.engine = engine;
        this.hasher = hasher;
        this.stepRowsMax = stepRowsMax;
    }

    /**
     * The compact revision whose superseded versions have all been removed; -1 if there is none.
     */
    public long finishedRevision() {
        return MetaRows.compacted(engine);
    }

    /** Whether a compaction has not been carried out to its end. Any thread. */
    public boolean hasWork() {
        return CompactionProgress.of(engine) != null;
    }

    /** The number of revisions that the last step has passed; 0 if it has ended a compaction. */
    public long stepRevisions() {
        return stepRevisions;
    }

    /** The number of versions removed since the start. */
    public long removedVersions() {
        return removedVersions.sum();
    }

    /**
     * Runs one step and returns whether there is more to do. The steps of a compaction also record
     * its hash.
     */
    public boolean step() {
        CompactionStep step;
        CompactionProgress progress;
        try (Snapshot snapshot = engine.snapshot()) {
            progress = CompactionProgress.of(snapshot);
            if (progress == null) {
                return false;
            }
            // Invariant: only versions that nobody can read any more are removed.
            if (progress.target() > MetaRows.compact(snapshot)) {
                throw new IllegalStateException(
                        "compacting to revision %d, but %d can still be read"
                                .formatted(progress.target(), MetaRows.compact(snapshot)));
            }
            if (snapshot.get(Keyspace.META, MetaRows.COMPACTING) == null) {
                hash = hasher == null ? null : hasher.compactionBegins(snapshot, progress.target());
            } else if (!progress.equals(hashed)) {
                // The state was replaced.
                hash = null;
            }
            hashed = null;
            step = CompactionStep.plan(snapshot, progress, stepRowsMax, hash);
            hashed = step.to();
            stepRevisions = hashed == null ? 0 : hashed.next().main() - progress.next().main();
            if (hash != null && hashed == null) {
                hash.end();
            }
        }
        try (WriteBatch batch = engine.begin()) {
            if (!progress.isStillDue(batch)) {
                // The state was replaced.
                return true;
            }
            step.apply(batch);
            boolean unfinished = CompactionProgress.of(batch) != null;
            batch.commit();
            removedVersions.add(step.versions());
            if (unfinished) {
                return true;
            }
        }
        // An engine on disk can only release space once the deletions are written.
        engine.flush();
        return false;
    }
}
