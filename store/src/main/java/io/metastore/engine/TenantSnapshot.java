package io.metastore.engine;

import org.jspecify.annotations.Nullable;

/** The part of a snapshot that belongs to one tenant. Closing it closes the whole. */
public final class TenantSnapshot extends TenantView implements Snapshot {
    private final Snapshot cluster;
    private final TenantUsage usage;

    /**
     * @throws io.metastore.api.EtcdException if the tenant does not exist in it
     */
    public TenantSnapshot(Snapshot cluster, int number) {
        super(cluster, number);
        this.cluster = cluster;
        this.usage = TenantUsage.require(cluster, number);
    }

    /** The same moment of the whole cluster. */
    public View cluster() {
        return cluster;
    }

    @Override
    public long countUpTo(Keyspace keyspace, byte[] from, byte @Nullable [] to, long max) {
        return keyspace == Keyspace.LATEST && from.length == 0 && to == null
                ? Math.min(max, usage.keys())
                : super.countUpTo(keyspace, from, to, max);
    }

    @Override
    public long appliedIndex() {
        return cluster.appliedIndex();
    }

    @Override
    public long appliedTerm() {
        return cluster.appliedTerm();
    }

    @Override
    public boolean isInMemory() {
        return cluster.isInMemory();
    }

    @Override
    public void skipKeyCache() {
        cluster.skipKeyCache();
    }

    @Override
    public boolean countsWithoutScan() {
        return cluster.countsWithoutScan();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
