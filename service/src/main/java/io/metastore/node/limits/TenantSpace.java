package io.metastore.node.limits;

import io.metastore.command.TenantRecord;
import io.metastore.node.state.Stores;

/**
 * What counts for a tenant's own quota: its rows, which {@link TenantUsage} adds up as they are
 * written. Any thread.
 */
final class TenantSpace implements Quota.Space {
    private final Stores stores;
    private final TenantUse tenants;

    TenantSpace(Stores stores, TenantUse tenants) {
        this.stores = stores;
        this.tenants = tenants;
    }

    /** A removed tenant has none, so that its writes get the error for that. */
    @Override
    public long limitBytes() {
        TenantRecord record = stores.record();
        return record == null ? -1 : record.getLimits().getQuotaBytes();
    }

    @Override
    public long usedBytes() {
        return stores.engine().sizeBytes();
    }

    @Override
    public boolean isAtMost(long bytes) {
        return usedBytes() <= bytes;
    }

    @Override
    public void refresh() {
        // Nothing is cached.
    }

    @Override
    public boolean hurryCompactions() {
        return tenants.hurryCompaction(stores.state().tenant());
    }

    @Override
    public boolean removeSpareData() {
        return false;
    }
}
