package io.metastore.node.limits;

import io.metastore.watch.WatchTime;
import java.util.function.LongSupplier;

/**
 * Charges a tenant the time of its watch events: live ones as writes, and those from the history as
 * large reads. Any thread.
 */
final class ChargedWatchTime implements WatchTime {
    private final TenantThreads reads;
    private final WriteTimeLimiter writes;
    private final LongSupplier nanoTime;

    ChargedWatchTime(TenantThreads reads, WriteTimeLimiter writes, LongSupplier nanoTime) {
        this.reads = reads;
        this.writes = writes;
        this.nanoTime = nanoTime;
    }

    @Override
    public long nanoTime() {
        return nanoTime.getAsLong();
    }

    @Override
    public void sent(long sinceNanos, boolean fromHistory) {
        long nanos = nanoTime() - sinceNanos;
        if (fromHistory) {
            reads.charge(nanos);
        } else {
            writes.charge(nanos);
        }
    }

    @Override
    public boolean isOverdue() {
        return writes.isOverdue();
    }
}
