package io.metastore.engine.memory;

import java.nio.ByteBuffer;

/**
 * Bytes outside the heap. They never change, but the writer may move them to another slab. Readers
 * need no lock: a slab is never written twice, and only the garbage collector frees it, when no
 * reader can reach it any more.
 */
final class SlabValue {
    private record Place(Slabs.Slab slab, int offset) {}

    final int length;

    /** Whether the newest state has this value. Confined to the writer. */
    boolean live;

    private volatile Place place;

    SlabValue(Slabs.Slab slab, byte[] bytes) {
        this.length = bytes.length;
        this.place = new Place(slab, slab.append(this, ByteBuffer.wrap(bytes)));
    }

    /**
     * The bytes of what {@link Slabs#store} has returned, without a copy. The caller must not
     * modify them.
     */
    static ByteBuffer view(Object stored) {
        if (stored instanceof SlabValue value) {
            Place now = value.place;
            return now.slab.bytes.slice(now.offset, value.length);
        }
        return ByteBuffer.wrap((byte[]) stored);
    }

    /** Fills the beginning of an array, and returns the array. */
    byte[] copyTo(byte[] target) {
        Place now = place;
        now.slab.bytes.get(now.offset, target, 0, length);
        return target;
    }

    Slabs.Slab slab() {
        return place.slab;
    }

    void moveTo(Slabs.Slab slab) {
        place = new Place(slab, slab.append(this, view(this)));
    }
}
