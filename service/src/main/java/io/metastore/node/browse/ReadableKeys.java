package io.metastore.node.browse;

import com.google.protobuf.ByteString;
import io.metastore.mvcc.row.KeyRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a request that its caller may read.
 *
 * @param ranges in order, without overlaps
 * @param restricted whether the request covers other keys as well
 */
record ReadableKeys(List<KeyRange> ranges, boolean restricted) {
    boolean contains(ByteString key) {
        KeyRange range = startingAt(key.toByteArray());
        return range != null && range.contains(key);
    }

    /** Returns the next range with keys at or after {@code place}, cut there; null if none. */
    @Nullable KeyRange startingAt(byte @Nullable [] place) {
        if (place == null) {
            return null;
        }
        int first = 0;
        int end = ranges.size();
        while (first < end) {
            int middle = (first + end) >>> 1;
            if (ranges.get(middle).startingAt(place).isEmpty()) {
                first = middle + 1;
            } else {
                end = middle;
            }
        }
        return first == ranges.size() ? null : ranges.get(first).startingAt(place);
    }
}
