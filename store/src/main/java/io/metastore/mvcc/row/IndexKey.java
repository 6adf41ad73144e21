package io.metastore.mvcc.row;

import com.google.protobuf.ByteString;
import java.util.Arrays;

/**
 * Keys of INDEX rows: the escaped user key, then main and sub revision in descending order.
 *
 * <p>The escaped key has 0x00 0xFF in place of each 0x00 and ends with 0x00 0x01. This terminator
 * sorts before every continuation of the key (0x00 0xFF, or any byte above 0x00). Therefore rows
 * sort by user key first, whatever bytes it contains, and the rows of one key are adjacent, newest
 * first.
 */
public final class IndexKey {
    private static final int REVISION_LENGTH = 2 * Long.BYTES;
    private static final byte ESCAPED_ZERO = (byte) 0xFF;
    private static final byte TERMINATOR = 0x01;

    private IndexKey() {}

    /** The key of the row for one change. */
    public static byte[] of(byte[] userKey, long main, long sub) {
        return withRevision(escape(userKey, REVISION_LENGTH), main, sub);
    }

    /** A lower bound for the rows of {@code userKey}, above the rows of all smaller keys. */
    public static byte[] startOf(byte[] userKey) {
        return escape(userKey, 0);
    }

    /** An upper bound for the rows of {@code userKey}, below the rows of all greater keys. */
    public static byte[] endOf(byte[] userKey) {
        return after(escape(userKey, 0));
    }

    /**
     * A lower bound for the rows of the same user key as {@code row} at or below main revision
     * {@code main}.
     */
    static byte[] sameKeyAtMost(byte[] row, long main) {
        return withRevision(row.clone(), main, Long.MAX_VALUE);
    }

    /** An upper bound for the rows of the same user key as {@code row}. */
    public static byte[] afterSameKey(byte[] row) {
        return after(Arrays.copyOf(row, row.length - REVISION_LENGTH));
    }

    public static boolean sameKey(byte[] row, byte[] other) {
        return row.length == other.length
                && Arrays.equals(
                        row,
                        0,
                        row.length - REVISION_LENGTH,
                        other,
                        0,
                        other.length - REVISION_LENGTH);
    }

    /** Whether the bytes end like a well-formed key of INDEX. */
    public static boolean isValid(byte[] row) {
        int end = row.length - REVISION_LENGTH;
        return end >= 2
                && row[end - 1] == TERMINATOR
                && row[end - 2] == 0
                && main(row) >= 0
                && sub(row) >= 0;
    }

    public static long main(byte[] row) {
        return ~BigEndian.get(row, row.length - REVISION_LENGTH);
    }

    public static long sub(byte[] row) {
        return ~BigEndian.get(row, row.length - Long.BYTES);
    }

    /** The user key of a row. */
    static ByteString userKey(byte[] row) {
        int end = row.length - REVISION_LENGTH - 2;
        byte[] key = new byte[end];
        int length = 0;
        for (int at = 0; at < end; at++) {
            key[length++] = row[at];
            if (row[at] == 0) {
                at++;
            }
        }
        return ByteString.copyFrom(key, 0, length);
    }

    private static byte[] withRevision(byte[] row, long main, long sub) {
        BigEndian.put(row, row.length - REVISION_LENGTH, ~main);
        BigEndian.put(row, row.length - Long.BYTES, ~sub);
        return row;
    }

    private static byte[] after(byte[] escaped) {
        escaped[escaped.length - 1] = TERMINATOR + 1;
        return escaped;
    }

    private static byte[] escape(byte[] userKey, int room) {
        int zeros = 0;
        for (byte b : userKey) {
            if (b == 0) {
                zeros++;
            }
        }
        byte[] row = new byte[userKey.length + zeros + 2 + room];
        int at = 0;
        for (byte b : userKey) {
            row[at++] = b;
            if (b == 0) {
                row[at++] = ESCAPED_ZERO;
            }
        }
        row[at] = 0;
        row[at + 1] = TERMINATOR;
        return row;
    }
}
