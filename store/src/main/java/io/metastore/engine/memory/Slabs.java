package io.metastore.engine.memory;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Keeps values outside the heap, one after the other in the order of their writes. Deltas and
 * values that have outlived their first slab have slabs of their own. Among new values, which
 * mostly become deltas soon, they would be moved again and again. Confined to the writer, apart
 * from {@link #bytes}.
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

    /** For {@link #release}: no state has the value any more. */
    static final long UNREACHABLE = Long.MAX_VALUE;

    /** Learns of memory that the newest state no longer needs. */
    @FunctionalInterface
    interface Listener {
        /**
         * Reports one piece of memory.
         *
         * @param since no earlier state has it, unless so many slabs had been begun by then
         */
        void givenUp(long since, int bytes);
    }

    /** Memory that is filled once, from its beginning. */
    static final class Slab {
        final ByteBuffer bytes;
        private List<SlabValue> values = new ArrayList<>();
        private int end;
        private int liveBytes;

        /** The least {@link Version#since} of the values that were released in it. */
        private long since = UNREACHABLE;

        Slab(ByteBuffer bytes) {
            this.bytes = bytes;
        }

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
    private final long slackBytesMax;
    private final IntFunction<ByteBuffer> memory;
    private final Set<Slab> full = new LinkedHashSet<>();
    private @Nullable Slab fresh;
    private @Nullable Slab lasting;
    private long liveBytes;
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong begun = new AtomicLong();
    private Listener listener = (since, size) -> {};

    /**
     * @param used whether any value leaves the heap
     * @param slackBytesMax see {@link #tidy}
     */
    Slabs(boolean used, long slackBytesMax) {
        this(used, slackBytesMax, ByteBuffer::allocateDirect);
    }

    /**
     * @param memory allocates a direct buffer of some size
     */
    Slabs(boolean used, long slackBytesMax, IntFunction<ByteBuffer> memory) {
        this.memory = memory;
        this.slackBytesMax = slackBytesMax;
        this.used = used;
    }

    /** The size of the slabs that the newest state uses. Any thread. */
    long bytes() {
        return bytes.get();
    }

    /** How many slabs have been begun. Any thread. */
    long begun() {
        return begun.get();
    }

    void onGivenUp(Listener listener) {
        this.listener = listener;
    }

    /** Returns the array itself, or a copy in a slab. */
    Object store(byte[] value) {
        if (!suits(value)) {
            return value;
        }
        fresh = withRoomFor(fresh, value.length);
        return new SlabValue(fresh, value);
    }

    /** The same for bytes that stay until a compaction. */
    Object storeLasting(byte[] value) {
        if (!suits(value)) {
            return value;
        }
        lasting = withRoomFor(lasting, value.length);
        return new SlabValue(lasting, value);
    }

    /** Whether a value would be stored in a slab. Any thread. */
    boolean suits(byte[] value) {
        return used && value.length >= VALUE_BYTES_MIN && value.length <= VALUE_BYTES_MAX;
    }

    private Slab withRoomFor(@Nullable Slab slab, int length) {
        if (slab != null && slab.end + length <= SLAB_BYTES) {
            return slab;
        }
        Slab next = new Slab(memory.apply(SLAB_BYTES));
        if (slab != null) {
            full.add(slab);
        }
        begun.incrementAndGet();
        bytes.addAndGet(SLAB_BYTES);
        return next;
    }

    /** Notes that the newest state has what was stored. */
    void retain(Object stored) {
        if (stored instanceof SlabValue value) {
            value.live = true;
            value.slab().liveBytes += value.length;
            liveBytes += value.length;
        }
    }

    /**
     * Notes that it no longer has.
     *
     * @param since see {@link Version#since}
     */
    void release(Object stored, long since) {
        if (stored instanceof SlabValue value) {
            Slab slab = value.slab();
            value.live = false;
            slab.since = Math.min(slab.since, since);
            slab.liveBytes -= value.length;
            liveBytes -= value.length;
            if (slab.liveBytes == 0 && full.contains(slab)) {
                giveUp(slab);
            }
        }
    }

    /** The same for the part of a delta that is in no slab. */
    void releaseOnHeap(int heapBytes, long since) {
        listener.givenUp(since, heapBytes);
    }

    /**
     * Gives up the emptiest slabs until little is wasted, after it has moved the values that are
     * left in them. It moves at most four times the bytes that it frees.
     *
     * @param savedBytes what deltas save. Some of that may be wasted too, so that fewer values are
     *     moved just before they are superseded
     */
    void tidy(long savedBytes) {
        tidy(savedBytes, () -> true);
    }

    /** The same, for as long as one more slab may be begun. */
    void tidy(long savedBytes, BooleanSupplier hasRoom) {
        long spareBytes = SPARE_BYTES + Math.min(savedBytes, slackBytesMax);
        while (bytes() - liveBytes > liveBytes / WASTE_FRACTION + spareBytes
                && hasRoom.getAsBoolean()) {
            Slab emptiest = Collections.min(full, Comparator.comparingInt(slab -> slab.liveBytes));
            for (SlabValue value : emptiest.values) {
                if (value.live) {
                    Slab target = withRoomFor(lasting, value.length);
                    lasting = target;
                    value.moveTo(target);
                    target.liveBytes += value.length;
                }
            }
            giveUp(emptiest);
        }
    }

    private void giveUp(Slab slab) {
        // An old state may keep this slab. It must not keep the slabs that values have moved to.
        listener.givenUp(slab.since, SLAB_BYTES);
        slab.values = List.of();
        full.remove(slab);
        bytes.addAndGet(-SLAB_BYTES);
    }
}
