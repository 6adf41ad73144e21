package io.metastore.node.traffic;

import com.google.protobuf.ByteString;
import io.metastore.api.RangeEnds;

/**
 * The keys that a request is about.
 *
 * @param range whether they are several keys that begin with {@code key}
 * @param tenant empty for the one that measures
 */
public record Target(ByteString key, boolean range, String tenant) {
    public static Target ofKey(ByteString key) {
        return new Target(key, false, "");
    }

    public static Target ofPrefix(ByteString prefix) {
        return new Target(prefix, true, "");
    }

    /**
     * A range counts as the longest prefix that contains it. So all pages of a list have the same
     * target, although each begins at another key.
     */
    public static Target of(ByteString key, ByteString rangeEnd) {
        if (rangeEnd.isEmpty()) {
            return ofKey(key);
        }
        if (rangeEnd.equals(RangeEnds.NONE)) {
            return ofPrefix(ByteString.EMPTY);
        }
        int common = 0;
        int shorter = Math.min(key.size(), rangeEnd.size());
        while (common < shorter && key.byteAt(common) == rangeEnd.byteAt(common)) {
            common++;
        }
        boolean endsPrefix =
                common < key.size()
                        && common == rangeEnd.size() - 1
                        && (byte) (key.byteAt(common) + 1) == rangeEnd.byteAt(common);
        return ofPrefix(key.substring(0, endsPrefix ? common + 1 : common));
    }

    /** The same, or a prefix of it if it is too long for a table. */
    Target shortened() {
        return key.size() <= Prefixes.BYTES_MAX ? this : ofPrefix(Prefixes.shortened(key));
    }

    Target detached() {
        return new Target(Prefixes.detached(key), range, tenant);
    }

    Target in(String other) {
        return new Target(key, range, other);
    }
}
