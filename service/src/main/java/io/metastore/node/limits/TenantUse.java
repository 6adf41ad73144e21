package io.metastore.node.limits;

/** What the limits of a member must know about the tenants that it runs. Any thread. */
public interface TenantUse {
    /** Speeds up the compaction of a tenant. Returns false if it has nothing left to remove. */
    boolean hurryCompaction(int tenant);

    /** The memory of a tenant's users and roles; 0 if there is no such tenant. */
    long usersBytes(int tenant);

    /** Sums over all tenants. The leases and users include those of "default". */
    record Totals(long addedTenants, long leases, long usersBytes) {}

    Totals totals();
}
