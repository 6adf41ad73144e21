package io.metastore.engine.memory;

import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Keeps values in {@link Slabs} of a bounded size. A value has no key here: it belongs to a {@link
 * Slot}, which has either that value or none.
 *
 * <p>Only the garbage collector frees a slab, so those that were given up count against the limit
 * until it has. That is why values may fill only half of it. While the other half is full of waste
 * and garbage, no value is taken.
 *
 * <p>Any thread. A slot is read without a lock, and only the writer waits for the one lock.
 */
public final class ValueCache {
    /** What a value takes of the heap, with its slot. */
    public static final int VALUE_OVERHEAD_BYTES = 136;

    /** This part of the limit is the slack for {@link Slabs#tidy}, up to the maximum below. */
    private static final int SLACK_FRACTION = 16;

    private static final long SLACK_BYTES_MAX = 32 << 20;

    /** The place for one value that never changes. */
    public static final class Slot {
        private volatile @Nullable SlabValue value;

        /** Guarded by the lock of the cache. */
        private boolean retired;

        /** The value without a copy, or null. The caller must not modify the bytes. */
        public @Nullable ByteBuffer view() {
            SlabValue present = value;
            return present == null ? null : SlabValue.view(present);
        }
    }

    private final long bytesMax;
    private final long slackBytes;
    private final ReentrantLock lock = new ReentrantLock();
    private final Slabs slabs;

    /** The slots that have a value, the oldest first. */
    private final Set<Slot> filled = new LinkedHashSet<>();

    private final Set<Reference<ByteBuffer>> allocated = new HashSet<>();
    private final ReferenceQueue<ByteBuffer> freed = new ReferenceQueue<>();
    private final AtomicLong allocatedBytes = new AtomicLong();
    private long valueBytes;

    /**
     * @param bytesMax the limit of {@link #allocatedBytes}
     */
    public ValueCache(long bytesMax) {
        this.bytesMax = bytesMax;
        this.slackBytes = Math.min(SLACK_BYTES_MAX, bytesMax / SLACK_FRACTION);
        this.slabs = new Slabs(bytesMax >= Slabs.SLAB_BYTES, slackBytes, this::allocate);
    }

    /** Takes a value that was just written. The oldest ones make room for it. For the writer. */
    public void put(Slot slot, byte[] value) {
        if (!slabs.suits(value)) {
            return;
        }
        lock.lock();
        try {
            if (wants(slot)) {
                while (!fits(value)) {
                    empty(filled.iterator().next());
                }
                fill(slot, slabs.store(value), value.length);
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Takes a value that was read from elsewhere, if there is room. It displaces nothing, so a long
     * list leaves the values that change often. Never waits.
     */
    public void offer(Slot slot, byte[] value) {
        if (!slabs.suits(value) || !lock.tryLock()) {
            return;
        }
        try {
            if (fits(value) && wants(slot)) {
                fill(slot, slabs.storeLasting(value), value.length);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Empties a slot for good. For the writer. */
    public void retire(Slot slot) {
        lock.lock();
        try {
            slot.retired = true;
            empty(slot);
        } finally {
            lock.unlock();
        }
    }

    /** Empties all slots. For the writer. */
    public void clear() {
        lock.lock();
        try {
            while (!filled.isEmpty()) {
                empty(filled.iterator().next());
            }
        } finally {
            lock.unlock();
        }
    }

    /** Gives up the slabs that are mostly empty. For the writer. */
    public void tidy() {
        lock.lock();
        try {
            slabs.tidy(slackBytes, this::hasRoomForSlab);
        } finally {
            lock.unlock();
        }
    }

    /** The size of the slabs that are in use. */
    public long slabBytes() {
        return slabs.bytes();
    }

    /** The same with the slabs that the garbage collector has yet to free. */
    public long allocatedBytes() {
        if (lock.tryLock()) {
            try {
                forgetFreed();
            } finally {
                lock.unlock();
            }
        }
        return allocatedBytes.get();
    }

    private boolean wants(Slot slot) {
        return !slot.retired && slot.value == null && hasRoomForSlab();
    }

    private boolean fits(byte[] value) {
        return valueBytes + value.length <= bytesMax / 2;
    }

    private void fill(Slot slot, Object stored, int length) {
        slabs.retain(stored);
        valueBytes += length;
        filled.add(slot);
        slot.value = (SlabValue) stored;
    }

    private void empty(Slot slot) {
        SlabValue value = slot.value;
        if (value != null) {
            slot.value = null;
            filled.remove(slot);
            valueBytes -= value.length;
            slabs.release(value, Slabs.UNREACHABLE);
        }
    }

    private boolean hasRoomForSlab() {
        forgetFreed();
        return allocatedBytes.get() + Slabs.SLAB_BYTES <= bytesMax;
    }

    private ByteBuffer allocate(int bytes) {
        ByteBuffer slab = ByteBuffer.allocateDirect(bytes);
        allocated.add(new PhantomReference<>(slab, freed));
        allocatedBytes.addAndGet(Slabs.SLAB_BYTES);
        return slab;
    }

    private void forgetFreed() {
        for (Reference<?> slab = freed.poll(); slab != null; slab = freed.poll()) {
            allocated.remove(slab);
            allocatedBytes.addAndGet(-Slabs.SLAB_BYTES);
        }
    }
}
