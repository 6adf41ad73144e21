package io.metastore.auth;

import io.metastore.api.authpb.Permission;
import io.metastore.mvcc.row.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys that some permissions cover together. Each role has a list of ranges that neither
 * overlap nor touch, in ascending order. A lookup is a binary search in each. Immutable.
 */
public final class KeyRanges {
    private static final byte[] FIRST = {};

    private final List<List<KeyRange>> lists;

    /** Takes ranges that neither overlap nor touch, in ascending order. */
    KeyRanges(List<KeyRange> ranges) {
        lists = List.of(ranges);
    }

    private KeyRanges(Stream<List<KeyRange>> all) {
        lists = all.toList();
    }

    /** Shares the lists of the others. */
    static KeyRanges union(List<KeyRanges> others) {
        return new KeyRanges(
                others.stream()
                        .flatMap(other -> other.lists.stream())
                        .filter(list -> !list.isEmpty()));
    }

    /** Merges the ranges of the permissions, whatever their types. */
    static KeyRanges of(Collection<Permission> permissions) {
        return new KeyRanges(
                merged(
                        permissions.stream()
                                .map(one -> KeyRange.of(one.getKey(), one.getRangeEnd()))));
    }

    private static List<KeyRange> merged(Stream<KeyRange> ranges) {
        List<KeyRange> sorted =
                ranges.filter(range -> !range.isEmpty())
                        .sorted(Comparator.comparing(KeyRange::from, Arrays::compareUnsigned))
                        .toList();
        List<KeyRange> merged = new ArrayList<>();
        for (KeyRange next : sorted) {
            int last = merged.size() - 1;
            if (last >= 0 && reaches(merged.get(last), next.from())) {
                merged.set(last, merged.get(last).cover(next));
            } else {
                merged.add(next);
            }
        }
        return List.copyOf(merged);
    }

    /** The covered parts of a range, ascending. */
    List<KeyRange> within(KeyRange wanted) {
        return merged(lists.stream().flatMap(ranges -> within(ranges, wanted).stream()));
    }

    private static List<KeyRange> within(List<KeyRange> ranges, KeyRange wanted) {
        List<KeyRange> parts = new ArrayList<>();
        for (int i = Math.max(0, lastUpTo(ranges, wanted.from())); i < ranges.size(); i++) {
            KeyRange range = ranges.get(i);
            if (wanted.to() != null && Arrays.compareUnsigned(range.from(), wanted.to()) >= 0) {
                break;
            }
            KeyRange common = wanted.intersection(range);
            if (!common.isEmpty()) {
                parts.add(common);
            }
        }
        return parts;
    }

    /** Whether all keys of a range are covered. */
    public boolean cover(KeyRange wanted) {
        KeyRange candidate = rangeOf(wanted.from());
        if (candidate == null || includes(candidate, wanted)) {
            return candidate != null;
        }
        // The ranges of several roles may cover it together.
        List<KeyRange> parts = within(wanted);
        return parts.size() == 1 && includes(parts.get(0), wanted);
    }

    /** For a range that begins in another one. */
    private static boolean includes(KeyRange outer, KeyRange inner) {
        return outer.to() == null
                || (inner.to() != null && Arrays.compareUnsigned(inner.to(), outer.to()) <= 0);
    }

    /**
     * Whether all keys of a sorted set are covered. Skips the keys inside of a range, so that the
     * time depends on the number of ranges and not on that of the keys.
     *
     * @param firstFrom returns the first key of the set that is not less than its argument, or null
     */
    boolean coverAll(UnaryOperator<byte @Nullable []> firstFrom) {
        byte[] key = firstFrom.apply(FIRST);
        while (key != null) {
            KeyRange range = rangeOf(key);
            if (range == null) {
                return false;
            }
            if (range.to() == null) {
                return true;
            }
            key = firstFrom.apply(range.to());
        }
        return true;
    }

    /** A range that contains a key, or null. */
    private @Nullable KeyRange rangeOf(byte[] key) {
        for (List<KeyRange> ranges : lists) {
            int last = lastUpTo(ranges, key);
            KeyRange candidate = last < 0 ? null : ranges.get(last);
            if (candidate != null
                    && (candidate.to() == null
                            || Arrays.compareUnsigned(key, candidate.to()) < 0)) {
                return candidate;
            }
        }
        return null;
    }

    /** The position of the last range that begins at or before a key, or -1. */
    private static int lastUpTo(List<KeyRange> ranges, byte[] key) {
        int low = 0;
        int high = ranges.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Arrays.compareUnsigned(ranges.get(middle).from(), key) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }

    /** Whether a range ends at or after the start of the next one. */
    private static boolean reaches(KeyRange range, byte[] next) {
        return range.to() == null || Arrays.compareUnsigned(range.to(), next) >= 0;
    }
}
