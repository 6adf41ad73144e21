package io.metastore.mvcc;

import io.metastore.mvcc.row.KeyRange;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The counts that recent pages of lists have reported. Every page reports how many keys are left in
 * its range, so counting them each time would make the cost of a list grow with the square of its
 * length. The keys of a revision never change, so a later page only subtracts those between the two
 * pages, whichever member has served them. Any thread.
 */
public final class PageCounts {
    /** A list with more pages of others than this between two of its own counts anew. */
    private static final int PAGES = 256;

    /** Keeps all pages together within a few megabytes. */
    private static final int KEY_BYTES_MAX = 4096;

    private record Counted(long revision, KeyRange range, long keys) {}

    private final Deque<Counted> pages = new ArrayDeque<>();

    /** The number of keys in {@code range}. The versions are the committed ones of the revision. */
    long count(Versions versions, long revision, KeyRange range) {
        Counted earlier = nearest(revision, range);
        long keys =
                earlier == null
                        ? versions.count(range)
                        : earlier.keys - versions.count(earlier.range.before(range.from()));
        byte[] to = range.to();
        if (range.from().length <= KEY_BYTES_MAX && (to == null || to.length <= KEY_BYTES_MAX)) {
            add(new Counted(revision, range, keys));
        }
        return keys;
    }

    /** The page of the revision whose range is the shortest that ends with {@code range}. */
    private synchronized @Nullable Counted nearest(long revision, KeyRange range) {
        Counted nearest = null;
        for (Counted page : pages) {
            if (page.revision == revision
                    && page.range.endsWith(range)
                    && (nearest == null || nearest.range.endsWith(page.range))) {
                nearest = page;
            }
        }
        return nearest;
    }

    private synchronized void add(Counted page) {
        if (pages.size() == PAGES) {
            pages.removeFirst();
        }
        pages.addLast(page);
    }
}
