package io.metastore.mvcc;

import io.metastore.mvcc.row.KeyRange;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * The counts that recent pages of lists have reported. Every page reports how many keys
 * are left in its range, so counting them each time would make the cost of a list grow with the
 * square of its length. The keys of a revision never change, so a later page only subtracts those
 * between the two pages, whichever member has served them. Any thread.
 */
public final class PageCounts {
    /** Lists that share a place replace each other, which only costs time. */
    private static final int PLACES = 256;

    /** Keeps all places together within a few megabytes. */
    private static final int KEY_BYTES_MAX = 4096;

    private record Counted(long revision, KeyRange range, long keys) {}

    private final AtomicReferenceArray<Counted> places = new AtomicReferenceArray<>(PLACES);

    /** The number of keys in {@code range}. The versions are the committed ones of the revision. */
    long count(Versions versions, long revision, KeyRange range) {
        byte[] to = range.to();
        if (range.from().length > KEY_BYTES_MAX || (to != null && to.length > KEY_BYTES_MAX)) {
            return versions.count(range);
        }
        int place = Math.floorMod(31 * Arrays.hashCode(to) + Long.hashCode(revision), PLACES);
        Counted earlier = places.get(place);
        long keys =
                earlier != null && earlier.revision == revision && earlier.range.endsWith(range)
                        ? earlier.keys - versions.count(earlier.range.before(range.from()))
                        : versions.count(range);
        places.set(place, new Counted(revision, range, keys));
        return keys;
    }
}
