package io.metastore.engine.rocksdb;

import io.metastore.sharing.HeapUse;

/**
 * How much memory the live keys of a {@link RocksDbEngine} may take.
 *
 * @param treeBytes for the keys and the small values, on the heap
 * @param slabBytes for the large values. RocksDB's own cache gets so much less of the budget
 */
public record CacheLimits(long treeBytes, long slabBytes) {
    /** Every read goes to RocksDB. */
    public static final CacheLimits NONE = new CacheLimits(0, 0);

    private static final int TREE_FRACTION = 4;
    private static final int SLAB_FRACTION = 3;

    /**
     * The limits for a budget, in this process.
     *
     * @param memoryBytes the budget, as for {@link RocksDbEngine#open}
     * @param slabs whether the options of the JVM suit values outside the heap
     */
    public static CacheLimits of(long memoryBytes, boolean slabs) {
        return of(MemoryBudget.resolve(memoryBytes), Runtime.getRuntime().maxMemory(), slabs);
    }

    static CacheLimits of(long budgetBytes, long heapBytes, boolean slabs) {
        long treeBytes =
                Math.min(
                        budgetBytes / TREE_FRACTION,
                        HeapUse.LIVE_KEYS.shareBytes(heapBytes, false));
        // Java limits all direct buffers together to the size of the heap, and messages need some.
        long slabBytes =
                Math.min((budgetBytes - MemoryBudget.BYTES_MIN) / SLAB_FRACTION, heapBytes / 3);
        return new CacheLimits(treeBytes, slabs ? slabBytes : 0);
    }
}
