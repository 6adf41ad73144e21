package io.metastore.node.admission;

import io.metastore.engine.Engine;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * What a cluster with tenants has given away of its quota: the size of "default", and what each
 * tenant counts for its own. The engine may take more, for a time: RocksDB before it merges, and
 * any for a tenant that has been removed. Any thread.
 */
final class Ledger {
    /** So much of "default" does not count, because it has the rows about the cluster itself. */
    private static final long OWN_BYTES = 1 << 20;

    private final Engine engine;
    private final BooleanSupplier counts;
    private final LongSupplier tenantsBytes;

    /** Adding up takes time for each tenant. */
    private volatile long recentBytes = Long.MAX_VALUE;

    /**
     * @param counts whether the cluster has level 8, and has had a tenant
     */
    Ledger(Engine engine, BooleanSupplier counts, LongSupplier tenantsBytes) {
        this.engine = engine;
        this.counts = counts;
        this.tenantsBytes = tenantsBytes;
    }

    static long defaultBytes(Engine engine) {
        return Math.max(0, engine.defaultBytes() - OWN_BYTES);
    }

    /** The highest number if it does not count. */
    long bytes() {
        boolean counted = counts.getAsBoolean();
        long bytes = counted ? defaultBytes(engine) + tenantsBytes.getAsLong() : Long.MAX_VALUE;
        recentBytes = bytes;
        return bytes;
    }

    /** Only a "no" is always up to date. */
    boolean isAtMost(long bytes) {
        return recentBytes <= bytes || bytes() <= bytes;
    }

    /** Forgets the recent sum. */
    void expire() {
        recentBytes = Long.MAX_VALUE;
    }
}
