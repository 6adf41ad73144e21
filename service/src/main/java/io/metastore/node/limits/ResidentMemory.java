package io.metastore.node.limits;

import java.util.concurrent.atomic.AtomicLong;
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

    private final long bytesMax;
    private final Supplier<TenantUse.Totals> totals;
    private volatile TenantUse.Totals counted = new TenantUse.Totals(0, 0, 0);

    /** What has been admitted since the last count. */
    private final AtomicLong admittedBytes = new AtomicLong();

    ResidentMemory(long bytesMax, Supplier<TenantUse.Totals> totals) {
        this.bytesMax = bytesMax;
        this.totals = totals;
    }

    /** Visits all tenants, so it is not for each request. */
    void recount() {
        admittedBytes.set(0);
        counted = totals.get();
    }

    long usersBytes() {
        return counted.usersBytes();
    }

    long leasesBytes() {
        return counted.leases() * LEASE_BYTES;
    }

    long tenantsBytes() {
        return counted.addedTenants() * TENANT_BYTES;
    }

    boolean hasRoom() {
        return usedBytes() < bytesMax;
    }

    boolean admitLease(int leasesOfTenant) {
        return admit(LEASE_BYTES, leasesOfTenant < FEW_LEASES ? Long.MAX_VALUE : bytesMax);
    }

    /** New tenants leave a quarter to the leases and users of those that exist. */
    boolean admitTenant() {
        return admit(TENANT_BYTES, bytesMax / 4 * 3);
    }

    private boolean admit(long bytes, long usedMax) {
        boolean fits = usedBytes() + bytes <= usedMax;
        if (fits) {
            admittedBytes.addAndGet(bytes);
        }
        return fits;
    }

    private long usedBytes() {
        return usersBytes() + leasesBytes() + tenantsBytes() + admittedBytes.get();
    }
}
