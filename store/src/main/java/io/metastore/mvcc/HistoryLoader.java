package io.metastore.mvcc;

import io.metastore.engine.Engine;
import io.metastore.engine.EngineException;
import io.metastore.engine.WriteBatch;
import io.metastore.mvcc.row.ChangeKind;
import io.metastore.mvcc.row.HistoryKey;
import io.metastore.mvcc.row.IndexKey;
import io.metastore.mvcc.row.MetaRows;
import io.metastore.mvcc.row.Records;
import io.metastore.mvcc.row.Revision;
import org.jspecify.annotations.Nullable;

/**
 * Loads history rows into an empty engine and derives all other rows of this package from them.
 * Rows are committed in batches of bounded size, so the state is incomplete and must not be used
 * before {@link #end}. The engine may share values at any level, so its files need a program that
 * can read such rows. Used by one thread.
 */
public final class HistoryLoader implements AutoCloseable {
    private static final int BATCH_ROWS_MAX = 1_000;
    private static final int BATCH_BYTES_MAX = 1024 * 1024;

    private final Engine engine;
    private @Nullable WriteBatch batch;
    private int batchRows;
    private long batchBytes;
    private @Nullable Revision last;

    /** A loader into {@code engine}, which has no history yet. */
    public HistoryLoader(Engine engine) {
        this.engine = engine;
    }

    /**
     * Adds the next history row.
     *
     * @throws IllegalArgumentException if the row is malformed or does not follow the previous one
     */
    public void row(byte[] historyKey, byte[] record) {
        HistoryKey.check(historyKey);
        Revision revision = HistoryKey.revision(historyKey);
        if (last != null && revision.compareTo(last) <= 0) {
            throw new IllegalArgumentException("revision " + revision + " after " + last);
        }
        last = revision;
        write(historyKey, revision, userKey(record), record);
    }

    /**
     * Adds a revision without changes after all rows so far. Like etcd after a restore with a
     * revision bump, it writes a row with an empty value.
     */
    public void mark(long revision) {
        row(HistoryKey.of(revision, 0, ChangeKind.PUT), new byte[0]);
    }

    /** The main revision of the newest row; 0 if there are no rows yet. */
    public long lastRevision() {
        return last == null ? 0 : last.main();
    }

    /** Completes the state. A compaction that was not finished continues from here. */
    public void end(CompactionState compaction) {
        WriteBatch open = open();
        long newest = Math.max(lastRevision(), compaction.scheduled());
        MetaRows.put(open, MetaRows.REVISION, Math.max(newest, MetaRows.FIRST_REVISION));
        if (compaction.scheduled() != MetaRows.NEVER_COMPACTED) {
            MetaRows.put(open, MetaRows.COMPACT, compaction.scheduled());
        }
        if (compaction.finished() != MetaRows.NEVER_COMPACTED) {
            MetaRows.put(open, MetaRows.COMPACTED, compaction.finished());
        }
        commit();
    }

    /** Releases the engine and discards uncommitted rows. */
    @Override
    public void close() {
        if (batch != null) {
            batch.close();
            batch = null;
        }
    }

    private void write(byte[] historyKey, Revision revision, byte[] userKey, byte[] record) {
        byte[] indexKey = IndexKey.of(userKey, revision.main(), revision.sub());
        HistoryRows.put(open(), historyKey, indexKey, userKey, record);
        batchRows++;
        batchBytes += historyKey.length + record.length + indexKey.length;
        if (batchRows >= BATCH_ROWS_MAX || batchBytes >= BATCH_BYTES_MAX) {
            commit();
        }
    }

    private WriteBatch open() {
        if (batch == null) {
            batch = engine.begin();
        }
        return batch;
    }

    private void commit() {
        open().commit();
        close();
        batchRows = 0;
        batchBytes = 0;
    }

    private static byte[] userKey(byte[] record) {
        try {
            return Records.parse(record).getKey().toByteArray();
        } catch (EngineException e) {
            throw new IllegalArgumentException(String.valueOf(e.getMessage()), e);
        }
    }
}
