package io.metastore.mvcc;

import com.google.common.collect.Lists;
import io.metastore.engine.Engine;
import io.metastore.engine.EngineException;
import io.metastore.engine.WriteBatch;
import io.metastore.mvcc.row.ChangeKind;
import io.metastore.mvcc.row.HistoryKey;
import io.metastore.mvcc.row.MetaRows;
import io.metastore.mvcc.row.Records;
import io.metastore.mvcc.row.Revision;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Loads history rows into an empty engine and derives all other rows of this package from them.
 * Rows are committed in batches of bounded size, so the state is incomplete and must not be used
 * before {@link #end}. The engine may share values at any level, so its files need a program that
 * can read such rows. Used by one thread.
 */
public final class HistoryLoader {
    private static final int BATCH_ROWS_MAX = 1_000;
    private static final int WAITING_BYTES_MAX = 8 << 20;

    /** What a row takes on the heap besides its key and its record. */
    private static final int ROW_OVERHEAD_BYTES = 100;

    private final Engine engine;
    private final List<Row> waiting = new ArrayList<>();
    private long waitingBytes;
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
        add(new Row(historyKey, userKey(record), record));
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
        writeWaiting();
        try (WriteBatch batch = engine.begin()) {
            long newest = Math.max(lastRevision(), compaction.scheduled());
            MetaRows.put(batch, MetaRows.REVISION, Math.max(newest, MetaRows.FIRST_REVISION));
            if (compaction.scheduled() != MetaRows.NEVER_COMPACTED) {
                MetaRows.put(batch, MetaRows.COMPACT, compaction.scheduled());
            }
            if (compaction.finished() != MetaRows.NEVER_COMPACTED) {
                MetaRows.put(batch, MetaRows.COMPACTED, compaction.finished());
            }
            batch.commit();
        }
    }

    private void add(Row row) {
        waiting.add(row);
        waitingBytes += ROW_OVERHEAD_BYTES + row.userKey.length + row.record.length;
        if (waitingBytes >= WAITING_BYTES_MAX) {
            writeWaiting();
        }
    }

    /**
     * Most of the derived rows are ordered by the user's key. In that order, an engine finds the
     * place of each near the last one, in the processor's cache.
     */
    private void writeWaiting() {
        // The sort is stable, so the versions of a key keep their order.
        waiting.sort((one, other) -> Arrays.compareUnsigned(one.userKey, other.userKey));
        for (List<Row> rows : Lists.partition(waiting, BATCH_ROWS_MAX)) {
            try (WriteBatch batch = engine.begin()) {
                rows.forEach(
                        row -> HistoryRows.put(batch, row.historyKey, row.userKey, row.record));
                batch.commit();
            }
        }
        waiting.clear();
        waitingBytes = 0;
    }

    private static byte[] userKey(byte[] record) {
        try {
            return Records.parse(record).getKey().toByteArray();
        } catch (EngineException e) {
            throw new IllegalArgumentException(String.valueOf(e.getMessage()), e);
        }
    }

    private static final class Row {
        final byte[] historyKey;
        final byte[] userKey;
        final byte[] record;

        Row(byte[] historyKey, byte[] userKey, byte[] record) {
            this.historyKey = historyKey;
            this.userKey = userKey;
            this.record = record;
        }
    }
}
