package io.metastore.engine;

/** The live keys and values that an engine on disk also keeps in memory (ADR 0107). Any thread. */
public interface KeyCache {
    /** For an engine that has no such cache. */
    KeyCache NONE =
            new KeyCache() {
                @Override
                public Use use() {
                    return new Use(0, false, 0, 0, 0);
                }

                @Override
                public void limitHeapTo(long bytes) {
                    // It takes none.
                }
            };

    /**
     * What the cache has.
     *
     * @param keys those of all tenants
     * @param hasAllKeys whether no live key is missing
     * @param heapBytes an estimate for the keys and the small values
     * @param slabBytes the size of the slabs that have its large values
     * @param valueMisses how often it had a key, but not its value
     */
    record Use(long keys, boolean hasAllKeys, long heapBytes, long slabBytes, long valueMisses) {}

    Use use();

    /** Says how much of the heap others leave. The cache follows soon, within its own limit. */
    void limitHeapTo(long bytes);
}
