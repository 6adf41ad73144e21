package io.metastore.mvcc.row;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.metastore.api.RangeEnds;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The keys that a request refers to: {@code [from, to)} in unsigned byte order. As in every request
 * of the protocol, an empty range end means the single key, the range end {@code \0} means no upper
 * bound, and a range end at or before the key means no keys at all.
 */
public final class KeyRange {
    private final byte[] from;
    private final byte @Nullable [] to;
    private final boolean single;

    private KeyRange(byte[] from, byte @Nullable [] to, boolean single) {
        this.from = from;
        this.to = to;
        this.single = single;
    }

    /** The range that a request with this key and range end refers to. */
    public static KeyRange of(ByteString key, ByteString rangeEnd) {
        byte[] from = key.toByteArray();
        if (rangeEnd.isEmpty()) {
            return new KeyRange(from, successor(from), true);
        }
        return new KeyRange(
                from, rangeEnd.equals(RangeEnds.NONE) ? null : rangeEnd.toByteArray(), false);
    }

    /** All keys. */
    public static KeyRange everything() {
        return new KeyRange(new byte[0], null, false);
    }

    /** All keys that begin with {@code prefix}. */
    public static KeyRange ofPrefix(ByteString prefix) {
        return of(prefix, RangeEnds.ofPrefix(prefix));
    }

    /** The part of this range at or after {@code key}; it may be empty. */
    public KeyRange startingAt(byte[] key) {
        return Arrays.compareUnsigned(key, from) <= 0 ? this : new KeyRange(key, to, false);
    }

    /** The part of this range after {@code key}, which is one of its keys. */
    public KeyRange after(ByteString key) {
        return new KeyRange(successor(key.toByteArray()), to, false);
    }

    /** The part of this range before {@code key}, which is one of its keys; it may be empty. */
    public KeyRange before(byte[] key) {
        return new KeyRange(from, key, false);
    }

    /** Whether {@code other} is this range from one of its keys on. */
    public boolean endsWith(KeyRange other) {
        return !other.isEmpty()
                && Arrays.equals(to, other.to)
                && Arrays.compareUnsigned(from, other.from) <= 0;
    }

    /** Whether {@code other} is this range up to one of its keys. */
    public boolean beginsWith(KeyRange other) {
        return !other.isEmpty()
                && other.to != null
                && Arrays.equals(from, other.from)
                && (to == null || Arrays.compareUnsigned(other.to, to) <= 0);
    }

    /** The smallest range that contains this one and {@code other}; neither may be empty. */
    public KeyRange cover(KeyRange other) {
        if (equals(other)) {
            return this;
        }
        byte[] start = Arrays.compareUnsigned(from, other.from) <= 0 ? from : other.from;
        if (to == null || other.to == null) {
            return new KeyRange(start, null, false);
        }
        return new KeyRange(
                start, Arrays.compareUnsigned(to, other.to) >= 0 ? to : other.to, false);
    }

    /** The keys that are in both ranges; there may be none. */
    public KeyRange intersection(KeyRange other) {
        byte[] start = Arrays.compareUnsigned(from, other.from) >= 0 ? from : other.from;
        byte[] end = to;
        if (end == null || (other.to != null && Arrays.compareUnsigned(other.to, end) < 0)) {
            end = other.to;
        }
        return new KeyRange(start, end, false);
    }

    /** Whether {@code key} is in this range. */
    public boolean contains(ByteString key) {
        if (single) {
            return key.size() == from.length && compare(key, from) == 0;
        }
        return compare(key, from) >= 0 && (to == null || compare(key, to) < 0);
    }

    /** Whether the request named a single key. */
    public boolean isSingle() {
        return single;
    }

    /** Whether the range contains no keys. */
    public boolean isEmpty() {
        return to != null && Arrays.compareUnsigned(from, to) >= 0;
    }

    /** The inclusive lower bound. Callers must not modify it. */
    public byte[] from() {
        return from;
    }

    /** The exclusive upper bound, or null if there is none. Callers must not modify it. */
    public byte @Nullable [] to() {
        return to;
    }

    public byte[] indexFrom() {
        return IndexKey.startOf(from);
    }

    public byte @Nullable [] indexTo() {
        return to == null ? null : IndexKey.startOf(to);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeyRange range
                && single == range.single
                && Arrays.equals(from, range.from)
                && Arrays.equals(to, range.to);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(from) + Arrays.hashCode(to);
    }

    @Override
    public String toString() {
        return "[" + text(from) + ", " + (to == null ? "" : text(to)) + ")";
    }

    private static String text(byte[] key) {
        return '"' + TextFormat.escapeBytes(key) + '"';
    }

    private static byte[] successor(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    private static int compare(ByteString key, byte[] bound) {
        int common = Math.min(key.size(), bound.length);
        for (int i = 0; i < common; i++) {
            int difference = (key.byteAt(i) & 0xFF) - (bound[i] & 0xFF);
            if (difference != 0) {
                return difference;
            }
        }
        return key.size() - bound.length;
    }
}
