package io.metastore.mvcc;

import io.metastore.mvcc.row.KeyRange;
import io.metastore.sharing.SharedCache;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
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

    /** Keeps the long keys of one tenant from taking the whole cache. */
    private static final int BYTES_MAX = 128 << 10;

    private static final int KEY_BYTES_MAX = 4096;

    /** About what a page takes besides its keys. */
    private static final int PAGE_BYTES = 96;

    private record Counted(long revision, KeyRange range, long keys) {
        int bytes() {
            byte[] to = range.to();
            return PAGE_BYTES + range.from().length + (to == null ? 0 : to.length);
        }
    }

    private static final class Recent {
        final Deque<Counted> pages = new ArrayDeque<>();
        int bytes;
    }

    /** All pages are one entry, so that those of finished lists do not pile up in the cache. */
    private final SharedCache.Part<PageCounts, Recent> cache;

    public PageCounts(SharedCache.Share cache) {
        this.cache = cache.newPart(Recent.class);
    }

    /** The number of keys in {@code range}. The versions are the committed ones of the revision. */
    long count(Versions versions, long revision, KeyRange range) {
        Counted earlier = nearest(revision, range);
        long keys =
                earlier == null
                        ? versions.count(range)
                        : earlier.keys - versions.count(passed(earlier.range, range));
        byte[] to = range.to();
        if (range.from().length <= KEY_BYTES_MAX && (to == null || to.length <= KEY_BYTES_MAX)) {
            add(new Counted(revision, range, keys));
        }
        return keys;
    }

    /** Whether a list of the first range, in either order, may have the second one left. */
    private static boolean leadsTo(KeyRange earlier, KeyRange rest) {
        return earlier.endsWith(rest) || earlier.beginsWith(rest);
    }

    /** The keys that such a list has passed. */
    private static KeyRange passed(KeyRange earlier, KeyRange rest) {
        return earlier.endsWith(rest)
                ? earlier.before(rest.from())
                : earlier.startingAt(Objects.requireNonNull(rest.to()));
    }

    /** The page of the revision whose range is the shortest that leads to {@code range}. */
    private synchronized @Nullable Counted nearest(long revision, KeyRange range) {
        Counted nearest = null;
        for (Counted page : recent().pages) {
            if (page.revision == revision
                    && leadsTo(page.range, range)
                    && (nearest == null || leadsTo(nearest.range, page.range))) {
                nearest = page;
            }
        }
        return nearest;
    }

    private synchronized void add(Counted page) {
        Recent recent = recent();
        recent.pages.addLast(page);
        recent.bytes += page.bytes();
        while (recent.pages.size() > PAGES || recent.bytes > BYTES_MAX) {
            recent.bytes -= recent.pages.removeFirst().bytes();
        }
        cache.put(this, recent, recent.bytes);
    }

    private Recent recent() {
        return Objects.requireNonNullElseGet(cache.get(this), Recent::new);
    }
}
