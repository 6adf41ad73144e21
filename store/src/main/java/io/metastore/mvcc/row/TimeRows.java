package io.metastore.mvcc.row;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The rows of META that tell when revisions were made. Engines keep META on the heap, so a row
 * packs many marks. Its key is {@code times/} and the revision of its first mark. Its value has two
 * varints for each mark: the distance to the previous revision, and twice the distance to the
 * previous second, plus 1 if the mark has no time. Both distances start from 0 in each row.
 */
public final class TimeRows {
    /**
     * Applies to its revision and to all before the next mark.
     *
     * @param second since 1970; never less than that of the previous mark
     * @param timed false if the revisions have no time; the second is then that of the previous
     *     mark
     */
    public record Mark(long revision, long second, boolean timed) {}

    private static final int MARKS_MAX = 256;
    private static final byte[] PREFIX = "times/".getBytes(US_ASCII);

    private TimeRows() {}

    /** The rows that begin at or before a revision. */
    public static Cursor upTo(View view, long revision, Direction direction) {
        byte[] last = key(revision);
        return view.scan(Keyspace.META, PREFIX, Arrays.copyOf(last, last.length + 1), direction);
    }

    /** The marks of the last row that begins at or before a revision; empty if there is none. */
    public static List<Mark> rowOf(View view, long revision) {
        try (Cursor rows = upTo(view, revision, Direction.BACKWARD)) {
            return rows.next() ? decode(rows.value()) : new ArrayList<>();
        }
    }

    /** Adds a mark behind all others, or replaces the last one if it has the same revision. */
    public static void append(WriteBatch batch, Mark mark) {
        List<Mark> row = rowOf(batch, Long.MAX_VALUE);
        row.removeIf(last -> last.revision() == mark.revision());
        if (row.size() >= MARKS_MAX) {
            row.clear();
        }
        row.add(mark);
        put(batch, row);
    }

    /** Writes a row, unless it has no marks. */
    public static void put(WriteBatch batch, List<Mark> row) {
        if (!row.isEmpty()) {
            batch.put(Keyspace.META, key(row.get(0).revision()), encode(row));
        }
    }

    private static byte[] key(long revision) {
        byte[] key = Arrays.copyOf(PREFIX, PREFIX.length + Long.BYTES);
        BigEndian.put(key, PREFIX.length, revision);
        return key;
    }

    private static byte[] encode(List<Mark> row) {
        var bytes = new ByteArrayOutputStream();
        var out = CodedOutputStream.newInstance(bytes);
        Mark last = new Mark(0, 0, false);
        try {
            for (Mark mark : row) {
                out.writeUInt64NoTag(mark.revision() - last.revision());
                out.writeUInt64NoTag(2 * (mark.second() - last.second()) + (mark.timed() ? 0 : 1));
                last = mark;
            }
            out.flush();
        } catch (IOException e) {
            throw new IllegalStateException("an array cannot be written", e);
        }
        return bytes.toByteArray();
    }

    /**
     * The marks of a row, in a list that the caller may change.
     *
     * @throws IllegalArgumentException if the row is damaged
     */
    public static List<Mark> decode(byte[] row) {
        List<Mark> marks = new ArrayList<>();
        var in = CodedInputStream.newInstance(row);
        Mark last = new Mark(0, 0, false);
        try {
            do {
                long revision = last.revision() + in.readUInt64();
                long time = in.readUInt64();
                long second = last.second() + time / 2;
                if (revision <= last.revision() || time < 0 || second < last.second()) {
                    throw new IOException("its marks are out of order");
                }
                last = new Mark(revision, second, time % 2 == 0);
                marks.add(last);
            } while (!in.isAtEnd());
        } catch (IOException e) {
            throw new IllegalArgumentException("a row with times of revisions is damaged", e);
        }
        return marks;
    }
}
