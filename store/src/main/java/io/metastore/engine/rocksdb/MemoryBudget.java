package io.metastore.engine.rocksdb;

import com.sun.management.OperatingSystemMXBean;
import io.metastore.disk.library.UnpackedLibrary;
import java.lang.management.ManagementFactory;
import org.rocksdb.Cache;
import org.rocksdb.LRUCache;
import org.rocksdb.WriteBufferManager;

/**
 * The limit for native memory. Blocks, indexes and filters share one cache, which has all of it but
 * the slabs of the {@link LiveKeyCache}. Write buffers are charged to the same cache, so more of
 * one leaves less for the other. Only blocks that are currently being read come on top.
 */
final class MemoryBudget implements AutoCloseable {
    /** With less memory, write buffers and therefore files would be too small. */
    static final long BYTES_MIN = 64L * 1024 * 1024;

    /** By default, the budget is this fraction of the machine's memory. */
    static final int MACHINE_FRACTION = 4;

    /** What Java and the network need of the half of the machine that the heap leaves. */
    private static final long JAVA_BYTES = 224L << 20;

    /** The fraction of the budget for write buffers. */
    private static final int WRITE_FRACTION = 4;

    /** About the size of the puts between two snapshots. Larger buffers would never fill up. */
    private static final long WRITE_BYTES_MAX = 512L * 1024 * 1024;

    private static final int SHARDS_BY_SIZE = -1;
    private static final double HIGH_PRIORITY_PART = 0.25;

    static {
        UnpackedLibrary.loadRocksDb();
    }

    private final long bytes;
    private final Cache cache;
    private final WriteBufferManager writeBuffers;

    /**
     * @param bytes the size of the budget, at least {@link #BYTES_MIN}
     */
    MemoryBudget(long bytes) {
        this(bytes, 0);
    }

    /**
     * @param slabBytes the part of it that is left to the values of live keys
     */
    MemoryBudget(long bytes, long slabBytes) {
        this.bytes = Math.max(BYTES_MIN, bytes);
        this.cache =
                new LRUCache(this.bytes - slabBytes, SHARDS_BY_SIZE, false, HIGH_PRIORITY_PART);
        this.writeBuffers = new WriteBufferManager(writeBytes(), cache);
    }

    /**
     * Returns the budget for a configured size. 0 means a fraction of the memory of the machine or
     * container.
     */
    static long resolve(long bytes) {
        if (bytes != 0) {
            return Math.max(BYTES_MIN, bytes);
        }
        var machine = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        long total = machine.getTotalMemorySize();
        return Math.max(BYTES_MIN, Math.min(total / MACHINE_FRACTION, total / 2 - JAVA_BYTES));
    }

    long bytes() {
        return bytes;
    }

    /** The total size of write buffers that triggers a flush. */
    long writeBytes() {
        return Math.min(WRITE_BYTES_MAX, bytes / WRITE_FRACTION);
    }

    /** The memory in use. */
    long usedBytes() {
        return cache.getUsage();
    }

    Cache cache() {
        return cache;
    }

    WriteBufferManager writeBuffers() {
        return writeBuffers;
    }

    @Override
    public void close() {
        writeBuffers.close();
        cache.close();
    }
}
