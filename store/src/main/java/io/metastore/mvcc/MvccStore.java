package io.metastore.mvcc;

import io.metastore.api.EtcdException;
import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.Snapshot;
import io.metastore.engine.WriteBatch;
import io.metastore.mvcc.hash.StoreHasher;
import io.metastore.mvcc.row.MetaRows;
import io.metastore.mvcc.row.Revisions;
import java.util.concurrent.Executor;

/**
 * The versions of all keys. The store keeps its state in the rows of the engine, so it needs no
 * notice of a restart, a restore or a discarded batch. Only the hashes of compactions are kept in
 * memory. Any thread may read; only the thread that holds the batch may write.
 */
public final class MvccStore {
    private final Engine engine;
    private final StoreHasher hasher;

    /** The store in {@code engine}. The caller closes the engine. */
    public MvccStore(Engine engine) {

        this.engine = engine;
        this.hasher = new StoreHasher(engine);
    }

    /** Opens a stable view of the committed state. The caller must close it. */
    public ReadTxn read() {
        return read(engine.snapshot());
    }

    /** The same for an event loop; see {@link Engine#briefSnapshot}. */
    public ReadTxn readBriefly() {
        return read(engine.briefSnapshot());
    }

    /** The same for as long as a client takes to read; see {@link Engine#slowSnapshot}. */
    public ReadTxn readSlowly(Runnable end) {
        return read(engine.slowSnapshot(end));
    }

    private static ReadTxn read(Snapshot snapshot) {
        try {
            return new ReadTxn(snapshot);
        } catch (RuntimeException e) {
            snapshot.close();
            throw e;
        }
    }

    /** Starts a transaction for one command in {@code batch}. */
    public WriteTxn write(WriteBatch batch) {
        return new WriteTxn(batch);
    }

    /** The current revision of the committed state; 1 if the store is empty. */
    public long revision() {
        return MetaRows.revision(engine);
    }

    /** The compact revision; -1 if there is none. */
    public long compactRevision() {
        return MetaRows.compact(engine);
    }

    /**
     * Sets the compact revision, so that everything before it becomes unreadable on every member.
     * {@link Compactor#step()} removes the rows later.
     *
     * @throws EtcdException COMPACTED if the revision is not greater than the compact revision,
     *     FUTURE_REVISION if it is greater than the current one; nothing has changed then
     */
    public void compact(WriteBatch batch, long revision) {
        Revisions.of(batch).checkCompaction(revision);
        MetaRows.put(batch, MetaRows.COMPACT_BEFORE, MetaRows.compact(batch));
        MetaRows.put(batch, MetaRows.COMPACT, revision);
        byte[] writes = batch.get(Keyspace.META, MetaRows.WRITES);
        if (writes != null) {
            batch.put(Keyspace.META, MetaRows.COMPACT_WRITES, writes);
        }
    }

    /**
     * Releases unused space, and second copies of values. Blocks until this is done, while reads
     * and writes continue.
     */
    public void defragment() {
        ValueSharing.run(engine);
        engine.defragment();
    }

    /** Hashes of history, for comparison with other members. */
    public StoreHasher hasher() {
        return hasher;
    }

    Engine engine() {
        return engine;
    }

    /** Reads history, for watchers that start in the past or have fallen behind. */
    public HistoryReader history() {
        return history(read -> {});
    }

    /** The same with threads that read previous versions ahead. They may drop any read. */
    public HistoryReader history(Executor readAhead) {
        return new HistoryReader(this, readAhead);
    }
}
