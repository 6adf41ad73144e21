package io.metastore.node.limits;

import io.metastore.engine.Engine;
import java.util.function.LongSupplier;

/**
 * The size of the state that is in use, cached because every write needs it. It is refreshed after
 * a number of applied bytes, and periodically because compaction changes it as well, so it may lag
 * a little.
 */
final class StoreSize implements LongSupplier {
    /** Bytes of applied entries after which the engine is asked again. */
    static final long LAG_BYTES_MAX = 64 << 10;

    private final Engine engine;
    private volatile long bytes;

    /** As of the last refresh. Finding it can take too long for the apply thread. */
    private volatile long unusedBytes;

    /** Bytes applied since the engine was last asked here. Apply thread only. */
    private long appliedBytes;

    StoreSize(Engine engine) {
        this.engine = engine;
        refresh();
    }

    /** Counts an applied entry. Apply thread. */
    void applied(long entryBytes) {
        appliedBytes += entryBytes;
        if (appliedBytes >= LAG_BYTES_MAX) {
            appliedBytes = 0;
            bytes = Math.max(0, engine.sizeBytes() - unusedBytes);
        }
    }

    /** Asks the engine. Any thread. */
    void refresh() {
        long inUse = engine.sizeInUseBytes();
        unusedBytes = Math.max(0, engine.sizeBytes() - inUse);
        bytes = inUse;
    }

    @Override
    public long getAsLong() {
        return bytes;
    }
}
