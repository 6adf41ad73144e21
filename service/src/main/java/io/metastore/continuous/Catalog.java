package io.metastore.continuous;

import com.google.protobuf.ByteString;
import io.metastore.continuous.LocationException.Damage;
import io.metastore.feed.Base;
import io.metastore.feed.SegmentHeader;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a location can restore. The last header of a chapter describes it and names its first
 * segment, so this reads one segment for each chapter, backwards. Damage to other files shows only
 * when they are read.
 */
public final class Catalog {
    private final Location location;
    private final List<SegmentHeader> chapters = new ArrayList<>();
    private final NavigableMap<Long, String> damage = new TreeMap<>();
    private final Set<String> bases = new HashSet<>();
    private final long[] numbers;
    private Segment head =
            new Segment(SegmentHeader.getDefaultInstance(), ByteString.EMPTY, ByteString.EMPTY);

    private Catalog(Location location) throws IOException {
        this.location = location;
        this.numbers = location.segmentNumbers();
        location.shelf().list(Location.BASES, name -> bases.add(Location.BASES + "/" + name));
    }

    public static Catalog read(Location location) throws IOException {
        var catalog = new Catalog(location);
        Segment last = catalog.readableUpTo(catalog.lastNumber());
        if (last != null) {
            catalog.head = last;
            catalog.findMissing();
        }
        // All are read first, because damage also affects the later chapters of the same base.
        List<SegmentHeader> ends = new ArrayList<>();
        for (; last != null; last = catalog.readableUpTo(last.header().getChapter() - 1)) {
            ends.add(last.header());
        }
        for (SegmentHeader end : ends) {
            catalog.add(end);
        }
        Collections.reverse(catalog.chapters);
        return catalog;
    }

    private long oldest() {
        return Math.max(1, head.header().getOldestSegment());
    }

    private @Nullable Segment readableUpTo(long number) throws IOException {
        int found = Arrays.binarySearch(numbers, number);
        for (int i = found < 0 ? -found - 2 : found; i >= 0 && numbers[i] >= oldest(); i--) {
            try {
                return location.segment(numbers[i]);
            } catch (Damage e) {
                damage.put(numbers[i], String.valueOf(e.getMessage()));
            }
        }
        return null;
    }

    private void findMissing() throws IOException {
        long expected = oldest();
        for (long number : numbers) {
            // The list of a directory may lack a file that was created while it was read.
            if (number > expected && (number > expected + 1 || isMissing(expected))) {
                String more =
                        number == expected + 1
                                ? ""
                                : ", and so are the next " + (number - expected - 1);
                damage.put(expected, shown(Location.segmentName(expected)) + " is missing" + more);
            }
            expected = Math.max(expected, number + 1);
        }
    }

    private boolean isMissing(long number) throws IOException {
        try (InputStream in = location.shelf().open(Location.segmentName(number))) {
            return in == null;
        }
    }

    /** Adds the part of a chapter that is not behind known damage. */
    private void add(SegmentHeader last) throws IOException {
        Base base = last.getBase();
        if (base.getFirstSegment() < oldest()) {
            return;
        }
        if (!bases.contains(base.getName())) {
            damage.put(last.getChapter(), shown(base.getName()) + " is missing");
            return;
        }
        Long broken = damage.ceilingKey(base.getFirstSegment());
        if (Arrays.binarySearch(numbers, base.getFirstSegment()) < 0) {
            return;
        }
        if (broken == null || broken > last.getNumber()) {
            chapters.add(last);
            return;
        }
        Segment before = readableUpTo(broken - 1);
        if (before != null && before.header().getChapter() == last.getChapter()) {
            chapters.add(before.header());
        }
    }

    private String shown(String name) {
        return location.shelf().show(name);
    }

    public Location location() {
        return location;
    }

    /** The last header of each chapter that can be restored, oldest first. */
    public List<SegmentHeader> chapters() {
        return chapters;
    }

    /** What is known to be wrong, by the first segment that it affects. */
    NavigableMap<Long, String> damage() {
        return damage;
    }

    /** The damage, each with the last good point before it. */
    public List<String> explainedDamage() {
        List<String> all = new ArrayList<>();
        damage.forEach((number, text) -> all.add(text + RestorePoint.lastGood(lastBefore(number))));
        return all;
    }

    private @Nullable SegmentHeader lastBefore(long number) {
        return chapters.stream()
                .filter(last -> last.getNumber() < number)
                .reduce((a, b) -> b)
                .orElse(null);
    }

    /** The newest readable segment; one with the number 0 if there is none. */
    public Segment head() {
        return head;
    }

    long lastNumber() {
        return numbers.length == 0 ? 0 : numbers[numbers.length - 1];
    }

    boolean isRestorable(SegmentHeader last) {
        return chapters.contains(last);
    }

    /** Whether no revision is missing between two chapters. */
    public static boolean isFollowedBy(SegmentHeader chapter, SegmentHeader next) {
        return next.getRun() == chapter.getRun() && next.getChapter() == chapter.getNumber() + 1;
    }

    /** Whether no time is missing either. */
    public static boolean isSeamless(SegmentHeader chapter, SegmentHeader next) {
        return isFollowedBy(chapter, next)
                && next.getFirstMark().getTimeMillis() - chapter.getLastMark().getTimeMillis()
                        <= SegmentWriter.PAUSE_MILLIS_MAX;
    }

    /**
     * The first segment that is needed to restore a time and everything after it. The newest base
     * is always needed.
     */
    public long firstSegmentFor(long timeMillis) {
        long first = oldest();
        for (SegmentHeader chapter : chapters) {
            if (chapter.getFirstMark().getTimeMillis() <= timeMillis) {
                first = chapter.getBase().getFirstSegment();
            }
        }
        return first;
    }
}
