package io.metastore.engine.rocksdb;

import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Holder;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Finds out from a sample of the lookups whether those that miss RocksDB's cache wait for the disk,
 * or find their blocks in the system's cache. Any thread; a lost update does no harm.
 */
final class DiskWaits {
    private static final int ONE_IN = 16;

    /** A block from the system's cache takes a tenth of this. */
    private static final long WAIT_NANOS = 200_000;

    private static final double WEIGHT = 1.0 / 32;

    /** Fewer waits may be those for a processor. */
    private static final double SHARE_MIN = 0.2;

    private volatile double share;
    private volatile boolean stalls;

    boolean areCommon() {
        return stalls || share > SHARE_MIN;
    }

    /** On a stalled disk, no lookup ends that could tell of its wait. */
    void setStalls(boolean stalls) {
        this.stalls = stalls;
    }

    /** What an event loop may read. */
    ReadTier briefTier() {
        return areCommon() ? ReadTier.BLOCK_CACHE_TIER : ReadTier.READ_ALL_TIER;
    }

    /** Whether to time this read. */
    static boolean isSampled() {
        return ThreadLocalRandom.current().nextInt(ONE_IN) == 0;
    }

    byte @Nullable [] get(RocksDB rocks, ColumnFamilyHandle family, ReadOptions options, byte[] key)
            throws RocksDBException {
        if (!isSampled()) {
            return rocks.get(family, options, key);
        }
        var cached = new Holder<byte[]>();
        boolean misses =
                rocks.keyMayExist(family, options, key, cached) && cached.getValue() == null;
        long startNanos = System.nanoTime();
        byte[] value = rocks.get(family, options, key);
        if (misses) {
            missed(System.nanoTime() - startNanos);
        }
        return value;
    }

    void missed(long nanos) {
        double before = share;
        share = before + WEIGHT * ((nanos > WAIT_NANOS ? 1 : 0) - before);
    }
}
