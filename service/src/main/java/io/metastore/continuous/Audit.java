package io.metastore.continuous;

import io.metastore.feed.Base;
import io.metastore.feed.SegmentHeader;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;

/**
 * Finds out whether the files that the newest point needs are still as they were. It reads each
 * segment of another writer once, and from then on compares sizes. One thread checks, and any may
 * tell what it has stored.
 */
public final class Audit {
    private final Location location;
    private final ConcurrentNavigableMap<Long, Long> sizes = new ConcurrentSkipListMap<>();
    private Base base = Base.getDefaultInstance();
    private long baseBytes;

    public Audit(Location location) {
        this.location = location;
    }

    /** A segment is known to be good with this size. */
    public void stored(long number, long bytes) {
        sizes.put(number, bytes);
    }

    /**
     * Returns the damage, or nothing. Also mends {@link Location#FORMAT}.
     *
     * @param hasTime whether another segment may be read; the next check goes on with the rest
     */
    public Optional<String> check(SegmentHeader newest, BooleanSupplier hasTime)
            throws IOException {
        location.mendFormat();
        try {
            checkBase(newest.getBase());
            checkSegments(newest.getBase().getFirstSegment(), newest.getNumber(), hasTime);
            location.copyFormat(newest.getBase());
            return Optional.empty();
        } catch (LocationException.Damage e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void checkBase(Base wanted) throws IOException {
        Map<String, Long> listed = new HashMap<>();
        location.shelf()
                .sizes(
                        Location.BASES,
                        Location.digits(wanted.getFirstSegment()),
                        (name, bytes) -> listed.put(Location.BASES + "/" + name, bytes));
        Long bytes = listed.get(wanted.getName());
        if (!location.shelf().exists(wanted.getName())) {
            throw location.damage(wanted.getName(), Location.MISSING);
        }
        if (bytes == null) {
            throw unlisted(wanted.getName());
        }
        // Encryption adds to the size.
        if (wanted.equals(base) ? bytes != baseBytes : bytes < wanted.getBytes()) {
            throw location.damage(wanted.getName(), Location.CHANGED);
        }
        base = wanted;
        baseBytes = bytes;
    }

    private void checkSegments(long first, long last, BooleanSupplier hasTime) throws IOException {
        sizes.headMap(first).clear();
        Map<String, Long> listed = new HashMap<>();
        location.shelf().sizes(Location.SEGMENTS, Location.digits(first - 1), listed::put);
        // Rules that archive or delete find the oldest one first.
        if (!location.shelf().exists(Location.segmentName(first))) {
            throw location.damage(Location.segmentName(first), Location.MISSING);
        }
        for (long number = first; number <= last; number++) {
            Long bytes = listed.get(Location.digits(number));
            Long known = sizes.get(number);
            if (bytes == null || (known == null ? hasTime.getAsBoolean() : !known.equals(bytes))) {
                var unused = location.segment(number);
                if (bytes == null) {
                    throw unlisted(Location.segmentName(number));
                }
                sizes.put(number, bytes);
            }
        }
    }

    private LocationException unlisted(String name) {
        return new LocationException(
                location.shelf().show(name) + " exists, but the list of the location lacks it");
    }
}
