package io.metastore.mvcc.hash;

import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.mvcc.row.HistoryKey;
import io.metastore.mvcc.row.Revision;
import java.util.stream.IntStream;

/**
 * The checksum of adjacent rows of HISTORY. It can take the place of these rows at the end of a
 * {@link HistoryHash} after a compaction has removed them.
 *
 * @param checksum CRC32C over key and value of each row
 * @param bytes the size of all keys and values
 */
record HistoryPart(int checksum, long bytes) {
    /** The polynomial of CRC32C. As in all polynomials here, the highest bit stands for x^0. */
    private static final int POLYNOMIAL = 0x82F63B78;

    private static final int X_TO_THE_8 = 1 << 23;

    /** At each position n, the factor for 2^n bytes. */
    private static final int[] FACTORS =
            IntStream.iterate(X_TO_THE_8, factor -> product(factor, factor))
                    .limit(Long.SIZE)
                    .toArray();

    /** Scans the rows with {@code first <= revision <= last}. */
    static Cursor rows(View view, long first, long last) {
        return view.scan(
                Keyspace.HISTORY,
                HistoryKey.startOf(new Revision(first, 0)),
                HistoryKey.startOf(new Revision(last + 1, 0)),
                Direction.FORWARD);
    }

    /**
     * The CRC32C of some bytes that these rows follow. A CRC is linear: each byte that follows
     * multiplies the share of the earlier ones by x^8.
     *
     * @param earlier the CRC32C of those bytes
     */
    int after(int earlier) {
        int shifted = earlier;
        for (long left = bytes; left != 0; left &= left - 1) {
            shifted = product(shifted, FACTORS[Long.numberOfTrailingZeros(left)]);
        }
        return shifted ^ checksum;
    }

    HistoryPart followedBy(HistoryPart next) {
        return new HistoryPart(next.after(checksum), bytes + next.bytes);
    }

    private static int product(int one, int other) {
        int product = 0;
        int term = other;
        for (int left = one; left != 0; left <<= 1) {
            // Masks instead of branches, which no processor could predict.
            product ^= term & (left >> 31);
            term = (term >>> 1) ^ (POLYNOMIAL & -(term & 1));
        }
        return product;
    }
}
