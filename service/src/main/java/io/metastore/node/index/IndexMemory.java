package io.metastore.node.index;

import io.metastore.metrics.Meters;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The memory that some indexes have together. Any thread. */
public final class IndexMemory {

    private static final int HEAP_SHARE = 10;

    private final LongSupplier limit;
    private final @Nullable IndexMemory whole;
    private final AtomicLong used = new AtomicLong();

    /**
     * That of a member.
     *
     * @param setting {@code index-memory-bytes}
     */
    public IndexMemory(LongSupplier setting) {
        this(
                () ->
                        setting.getAsLong() > 0
                                ? setting.getAsLong()
                                : Runtime.getRuntime().maxMemory() / HEAP_SHARE,
                null);
    }

    private IndexMemory(LongSupplier limit, @Nullable IndexMemory whole) {
        this.limit = limit;
        this.whole = whole;
    }

    /** The part of a tenant: one of so many shares, and no more than its quota. */
    public IndexMemory part(int shares, LongSupplier quotaBytes) {
        return new IndexMemory(
                () -> Math.min(limit.getAsLong() / shares, quotaBytes.getAsLong()), this);
    }

    public void measure(Meters meters) {
        meters.gauge("metastore_index_memory_bytes", "Memory of all indexes.", used::get);
        meters.gauge(
                "metastore_index_memory_limit_bytes",
                "The limit of that memory.",
                limit::getAsLong);
    }

    long usedBytes() {
        return used.get();
    }

    /** Negative beyond the limit. */
    long freeBytes() {
        long free = limit.getAsLong() - used.get();
        return whole == null ? free : Math.min(free, whole.freeBytes());
    }

    void add(long bytes) {
        used.addAndGet(bytes);
        if (whole != null) {
            whole.add(bytes);
        }
    }
}
