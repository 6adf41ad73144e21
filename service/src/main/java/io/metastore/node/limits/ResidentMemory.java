package io.metastore.node.limits;

import io.metastore.sharing.Budget;
import io.metastore.sharing.HeapUse;
import java.util.function.Supplier;

/**
 * Counts the replicated state that every member keeps as objects on its heap: users, leases and
 * tenants. Nothing can evict them, and the applier must not depend on a member's heap. So requests
 * for more are refused before they are proposed. Any thread.
 */
final class ResidentMemory {
    /** About what a lease takes in the order of expiry. */
    static final long LEASE_BYTES = 80;

    /** About what the services of a tenant take, once it has had a client. */
    static final long TENANT_BYTES = 32 << 10;

    /** A tenant gets so many leases, whatever the others have taken. */
    static final int FEW_LEASES = 256;

    final Budget users;
    final Budget leases;
    final Budget tenants;

    /** What has been admitted since the last count. */
    private final Budget admitted;

    private final Budget all;
    private final long tenantsBelowBytes;
    private final Supplier<TenantUse.Totals> totals;

    ResidentMemory(long heapBytes, boolean stateOnHeap, Supplier<TenantUse.Totals> totals) {
        this.totals = totals;
        tenantsBelowBytes = HeapUse.TENANTS.shareBytes(heapBytes, stateOnHeap);
        all = new Budget(() -> HeapUse.LEASES.shareBytes(heapBytes, stateOnHeap));
        users = all.part(1, all::limit);
        leases = all.part(1, all::limit);
        tenants = all.part(1, all::limit);
        admitted = all.part(1, all::limit);
    }

    /** Visits all tenants, so it is not for each request. */
    void recount() {
        admitted.set(0);
        TenantUse.Totals counted = totals.get();
        users.set(counted.usersBytes());
        leases.set(counted.leases() * LEASE_BYTES);
        tenants.set(counted.addedTenants() * TENANT_BYTES);
    }

    boolean hasRoom() {
        return all.free() > 0;
    }

    boolean admitLease(int leasesOfTenant) {
        return admit(LEASE_BYTES, leasesOfTenant < FEW_LEASES ? Long.MAX_VALUE : all.limit());
    }

    boolean admitTenant() {
        return admit(TENANT_BYTES, tenantsBelowBytes);
    }

    private boolean admit(long bytes, long usedMax) {
        boolean fits = all.used() + bytes <= usedMax;
        if (fits) {
            admitted.add(bytes);
        }
        return fits;
    }
}
