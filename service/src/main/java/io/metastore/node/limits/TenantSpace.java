package io.metastore.node.limits;

import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.command.TenantRecord;
import io.metastore.node.state.Stores;
import io.metastore.tenant.TenantRules;

/**
 * What counts for a tenant's own quota: its rows, which {@link TenantUsage} adds up as they are
 * written. Any thread.
 */
final class TenantSpace implements Quota.Space {
    private final Stores stores;
    private final MemberLimits member;

    TenantSpace(Stores stores, MemberLimits member) {
        this.stores = stores;
        this.member = member;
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
        return usedBytes() <= bytes || mayPassThrough();
    }

    /**
     * A first copy replays the history, in which values stay whole until they are replaced or
     * deleted. So it can be larger on the way than at its end, and borrows half of the room that
     * nobody was promised.
     */
    private boolean mayPassThrough() {
        TenantRecord record = stores.record();
        // A restore must fit, because its backup may be of a larger tenant.
        if (record == null
                || TenantRules.isCopy(record)
                || stores.standby().committed().getMode() != Mode.LOADING
                || !stores.engine().deltas().areEnabled()) {
            return false;
        }
        return member.hasRoomForExcess();
    }

    @Override
    public void refresh() {
        // Nothing is cached.
    }

    @Override
    public boolean hurryCompactions() {
        return member.tenants.hurryCompaction(stores.state().tenant());
    }

    @Override
    public boolean removeSpareData() {
        return false;
    }
}
