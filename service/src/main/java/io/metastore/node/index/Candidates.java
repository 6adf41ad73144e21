package io.metastore.node.index;

import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.View;
import java.util.Arrays;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** The keys that a search has to look at, in order. Some may not exist. Used by one thread. */
public final class Candidates {

    /** The next key with a term. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Head(long term, byte[] key) {}

    private final View rows;
    private final NavigableSet<byte[]> changed;
    private final Queue<Head> heads =
            new PriorityQueue<>(Comparator.comparing(Head::key, Arrays::compareUnsigned));

    Candidates(View rows, long[] terms, NavigableSet<byte[]> changed) {
        this.rows = rows;
        this.changed = changed;
        for (long term : terms) {
            seek(term, new byte[0]);
        }
    }

    /**
     * The first one that is not less than a key, or null.
     *
     * @param place not less than that of the call before
     */
    public byte @Nullable [] from(byte[] place) {
        while (!heads.isEmpty() && Arrays.compareUnsigned(heads.element().key(), place) < 0) {
            seek(heads.remove().term(), place);
        }
        Head head = heads.peek();
        byte[] other = changed.ceiling(place);
        return head == null || (other != null && Arrays.compareUnsigned(other, head.key()) < 0)
                ? other
                : head.key();
    }

    private void seek(long term, byte[] place) {
        byte[] from = FieldIndex.row(term, place);
        try (Cursor cursor =
                rows.scan(FieldIndex.BY_TERM, from, FieldIndex.endOf(term), Direction.FORWARD)) {
            if (cursor.next()) {
                byte[] row = cursor.key();
                heads.add(new Head(term, Arrays.copyOfRange(row, Long.BYTES, row.length)));
            }
        }
    }
}
