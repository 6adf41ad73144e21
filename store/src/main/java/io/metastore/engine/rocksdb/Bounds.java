package io.metastore.engine.rocksdb;

import io.metastore.engine.Direction;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The bounds of a scan, {@code from <= key < to}. There is no upper bound if {@code to} is null.
 */
final class Bounds {
    static final long ANY_SKIPS = 0;

    private final byte[] from;
    private final byte @Nullable [] to;
    private final Direction direction;
    private final long skipsMax;

    Bounds(byte[] from, byte @Nullable [] to, Direction direction) {
        this(from, to, direction, ANY_SKIPS);
    }

    /**
     * @param skipsMax the deleted and replaced rows that one step may pass
     */
    Bounds(byte[] from, byte @Nullable [] to, Direction direction, long skipsMax) {
        this.skipsMax = skipsMax;
        this.from = from;
        this.to = to;
        this.direction = direction;
    }

    byte[] from() {
        return from;
    }

    byte @Nullable [] to() {
        return to;
    }

    long skipsMax() {
        return skipsMax;
    }

    boolean forward() {
        return direction == Direction.FORWARD;
    }

    /** Whether no key is within the bounds. */
    boolean isEmpty() {
        return to != null && Arrays.compareUnsigned(from, to) >= 0;
    }

    /** Whether all keys are within the bounds. */
    boolean isEverything() {
        return from.length == 0 && to == null;
    }
}
