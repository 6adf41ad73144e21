package io.metastore.app;

import java.util.function.LongSupplier;

/**
 * Gives back the memory that only the start has needed. Without this, a member that nobody uses
 * keeps all of it for a minute and a part of it for ever.
 */
final class StartMemory {
    /** After the first requests, which create more garbage of this kind. */
    static final long DELAY_MILLIS = 15_000;

    /** Collecting a heap of this size takes less than a tenth of a second. */
    static final long HEAP_BYTES_MAX = 64 << 20;

    private final LongSupplier heapBytes;
    private final Runnable collection;

    /**
     * @param heapBytes the heap that is in use
     * @param collection a complete garbage collection, during which all threads wait
     */
    StartMemory(LongSupplier heapBytes, Runnable collection) {
        this.heapBytes = heapBytes;
        this.collection = collection;
    }

    /** Does nothing if the member has data or clients by now: they would wait for too long. */
    void release() {
        if (heapBytes.getAsLong() <= HEAP_BYTES_MAX) {
            collection.run();
        }
    }
}
