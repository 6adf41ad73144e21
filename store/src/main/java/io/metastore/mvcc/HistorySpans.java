package io.metastore.mvcc;

import io.metastore.mvcc.row.Revision;
import java.util.Arrays;

/**
 * Where in the history the changes of some keys are, up to a revision. A span is a run of rows. It
 * may contain changes of other keys, but no wanted change lies between two spans. Immutable.
 */
public final class HistorySpans {
    /** The memory that a span takes. */
    public static final int SPAN_BYTES = 32;

    /** For a reader that knows nothing, and must look at every row. */
    public static final HistorySpans ALL = allThrough(Long.MAX_VALUE);

    private static final int FIELDS = 4;

    /** For each span, the main and sub revision of its first row, and those of its last. */
    private final long[] bounds;

    private final long through;

    private HistorySpans(long[] bounds, long through) {
        this.bounds = bounds;
        this.through = through;
    }

    /** All rows up to the end of a revision. */
    public static HistorySpans allThrough(long revision) {
        return new HistorySpans(new long[] {0, 0, revision, Long.MAX_VALUE}, revision);
    }

    /** The last revision about which the spans tell. */
    public long through() {
        return through;
    }

    public int size() {
        return bounds.length / FIELDS;
    }

    /** The first revision from this one on that may have a wanted change. */
    public long nextFrom(long revision) {
        int span = firstReaching(revision);
        return Math.max(revision, span == size() ? through + 1 : first(span).main());
    }

    /** The first span that does not end before a revision; {@link #size} if all do. */
    int firstReaching(long revision) {
        int low = 0;
        int high = size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (last(middle).main() < revision) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    Revision first(int span) {
        return new Revision(bounds[span * FIELDS], bounds[span * FIELDS + 1]);
    }

    Revision last(int span) {
        return new Revision(bounds[span * FIELDS + 2], bounds[span * FIELDS + 3]);
    }

    /** Collects rows in the order of the history. One thread at a time. */
    public static final class Builder {
        private long[] bounds = {};
        private int length;

        public int size() {
            return length / FIELDS;
        }

        /** Adds a span of one row. */
        public void add(Revision row) {
            if (length == bounds.length) {
                bounds = Arrays.copyOf(bounds, Math.max(FIELDS, 2 * length));
            }
            bounds[length] = row.main();
            bounds[length + 1] = row.sub();
            length += FIELDS;
            extendTo(row);
        }

        /** Lets the last span end at a later row. */
        public void extendTo(Revision row) {
            bounds[length - 2] = row.main();
            bounds[length - 1] = row.sub();
        }

        /** The spans, once all wanted rows up to the end of a revision have been added. */
        public HistorySpans build(long through) {
            return new HistorySpans(Arrays.copyOf(bounds, length), through);
        }

        /** Stops within the revision of the last row, whose rest becomes part of the last span. */
        public HistorySpans cutOff() {
            long revision = bounds[length - 2];
            extendTo(new Revision(revision, Long.MAX_VALUE));
            return build(revision);
        }
    }
}
