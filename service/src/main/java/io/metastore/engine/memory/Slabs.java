package io.metastore.engine.memory;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps values outside the heap, one after the other in the order of their writes. Compactions
 * remove them in about the same order, so most slabs become empty by themselves. Confined to the
 * writer, apart from {@link #bytes}.
 */
final class Slabs {
    static final int SLAB_BYTES = 512 * 1024;

    /** A smaller value would save the heap little more than its place takes there. */
    static final int VALUE_BYTES_MIN = 256;

    /** A larger one would leave much of a slab empty, and be costly to copy for each read. */
    static final int VALUE_BYTES_MAX = SLAB_BYTES / 8;

    /** Slabs may be larger than their values by this fraction, plus a few slabs. */
    private static final int WASTE_FRACTION = 4;

    private static final int SPARE_BYTES = 4 * SLAB_BYTES;

    /** Memory that is filled once, from its beginning. */
    static final class Slab {
        final ByteBuffer bytes = ByteBuffer.allocateDirect(SLAB_BYTES);
        private List<SlabValue> values = new ArrayList<>();
        private int end;
        private int liveBytes;

        /** No value in it was stored before the slab with this number was begun. */
        private long since;

        /** Returns the offset. */
        int append(SlabValue value, ByteBuffer content) {
            int offset = end;
            bytes.put(offset, content, 0, value.length);
            end += value.length;
            values.add(value);
            return offset;
        }
    }

    private final boolean used;
    private final Set<Slab> full = new LinkedHashSet<>();
    private @Nullable Slab filling;
    private long liveBytes;
    private volatile long bytes;
    private volatile long begun;
    private LongConsumer givenUp = since -> {};

    /**
     * @param used whether any value leaves the heap
     */
    Slabs(boolean used) {
        this.used = used;
    }

    /** The size of the slabs that the newest state uses. Any thread. */
    long bytes() {
        return bytes;
    }

    /** How many slabs have been begun. Any thread. */
    long begun() {
        return begun;
    }

    /**
     * @param listener learns of each slab that the newest state no longer needs: no earlier state
     *     has it, unless so many had been begun by then
     */
    void onGivenUp(LongConsumer listener) {
        givenUp = listener;
    }

    /** Returns what a leaf holds for a value: the array itself, or a copy in a slab. */
    Object store(byte[] value) {
        return !used || value.length < VALUE_BYTES_MIN || value.length > VALUE_BYTES_MAX
                ? value
                : new SlabValue(withRoomFor(value.length), value);
    }

    private Slab withRoomFor(int length) {
        Slab slab = filling;
        if (slab == null || slab.end + length > SLAB_BYTES) {
            Slab next = new Slab();
            next.since = begun + 1;
            begun = next.since;
            if (slab != null) {
                full.add(slab);
            }
            slab = next;
            filling = next;
            bytes = (full.size() + 1L) * SLAB_BYTES;
        }
        return slab;
    }

    /** Notes that the newest state has one row more with a value, or with -1 one less. */
    void count(SlabValue value, int rows) {
        boolean wasLive = value.rows > 0;
        value.rows += rows;
        if (wasLive != (value.rows > 0)) {
            Slab slab = value.slab();
            slab.liveBytes += rows * value.length;
            liveBytes += (long) rows * value.length;
            if (slab.liveBytes == 0 && slab != filling) {
                giveUp(slab);
            }
        }
    }

    /**
     * Gives up the emptiest slabs until little is wasted, after it has moved the values that are
     * left in them. It moves at most four times the bytes that it frees.
     */
    void tidy() {
        while (bytes - liveBytes > liveBytes / WASTE_FRACTION + SPARE_BYTES) {
            Slab emptiest = Collections.min(full, Comparator.comparingInt(slab -> slab.liveBytes));
            for (SlabValue value : emptiest.values) {
                if (value.rows > 0) {
                    Slab target = withRoomFor(value.length);
                    value.moveTo(target);
                    target.liveBytes += value.length;
                    target.since = Math.min(target.since, emptiest.since);
                }
            }
            giveUp(emptiest);
        }
    }

    private void giveUp(Slab slab) {
        // An old state may keep this slab. It must not keep the slabs that values have moved to.
        givenUp.accept(slab.since);
        slab.values = List.of();
        full.remove(slab);
        bytes = (full.size() + 1L) * SLAB_BYTES;
    }
}
