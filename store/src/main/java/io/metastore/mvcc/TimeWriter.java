package io.metastore.mvcc;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.WriteBatch;
import io.metastore.mvcc.row.BigEndian;
import io.metastore.mvcc.row.MetaRows;
import io.metastore.mvcc.row.TimeRows;
import io.metastore.mvcc.row.TimeRows.Mark;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records when revisions are made (ADR 0059). Deterministic; the thread of the batch. */
public final class TimeWriter {
    /** Clocks that differ by more than this cannot both be right. */
    public static final long SKEW_SECONDS_MAX = 60;

    /** The second of the last mark if it has a time, so that most entries read only this row. */
    private static final byte[] NEWEST = "time".getBytes(US_ASCII);

    private TimeWriter() {}

    /**
     * Gives a time to the revisions after {@code before}, if there are any. A time never runs
     * backwards: a clock that is a little behind gets the last time again, and one that is far
     * behind gives none.
     *
     * @param second the clock of the leader; 0 if it has not told it
     */
    public static void record(WriteBatch batch, long before, long second) {
        byte[] newest = batch.get(Keyspace.META, NEWEST);
        long behind = newest == null ? -1 : BigEndian.get(newest, 0) - second;
        if ((behind >= 0 && behind <= SKEW_SECONDS_MAX) || MetaRows.revision(batch) == before) {
            return;
        }
        Mark last = last(batch);
        long floor = last == null ? 0 : last.second();
        if (second <= 0 || floor - second > SKEW_SECONDS_MAX) {
            endAt(batch, before);
        } else {
            TimeRows.append(batch, new Mark(before + 1, Math.max(second, floor), true));
            MetaRows.put(batch, NEWEST, Math.max(second, floor));
        }
    }

    /** Lets the revisions after this one have no time, until the next one is recorded. */
    public static void endAt(WriteBatch batch, long revision) {
        Mark last = last(batch);
        if (last != null && last.timed()) {
            TimeRows.append(batch, new Mark(revision + 1, last.second(), false));
            batch.delete(Keyspace.META, NEWEST);
        }
    }

    /**
     * Removes the marks that the compact revision does not need. If it has no time, none of the
     * earlier marks stays, so a clock that was far ahead is forgotten.
     */
    public static void compact(WriteBatch batch) {
        long compact = MetaRows.compact(batch);
        List<Mark> row = TimeRows.rowOf(batch, compact);
        List<byte[]> keys = new ArrayList<>();
        try (Cursor rows = TimeRows.upTo(batch, compact, Direction.FORWARD)) {
            while (rows.next()) {
                keys.add(rows.key());
            }
        }
        keys.forEach(key -> batch.delete(Keyspace.META, key));
        int old = (int) row.stream().filter(mark -> mark.revision() <= compact).count();
        int first = old > 0 && row.get(old - 1).timed() ? old - 1 : old;
        TimeRows.put(batch, row.subList(first, row.size()));
    }

    private static @Nullable Mark last(WriteBatch batch) {
        List<Mark> row = TimeRows.rowOf(batch, Long.MAX_VALUE);
        return row.isEmpty() ? null : row.get(row.size() - 1);
    }
}
