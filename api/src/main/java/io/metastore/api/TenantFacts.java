package io.metastore.api;

import io.metastore.api.tenant.ListTenantsResponse;
import io.metastore.api.tenant.TenantInfo;
import java.util.List;

/** What follows from a cluster's description of its tenants, for commands and operator alike. */
public final class TenantFacts {
    private TenantFacts() {}

    /** Whether the tenant is no standby. */
    public static boolean isPrimary(TenantInfo tenant) {
        return tenant.getMode().equals("primary");
    }

    /** Whether its data counts, and is no copy and no remainder of a move. */
    public static boolean hasTheData(TenantInfo tenant) {
        return TenantPhase.of(tenant).isHome() || TenantPhase.of(tenant) == TenantPhase.RESTORING;
    }

    /** The tenants without those that have moved away, and without the copies of restores. */
    public static List<TenantInfo> residents(ListTenantsResponse listing) {
        return listing.getTenantsList().stream()
                .filter(tenant -> TenantPhase.of(tenant).holdsQuota())
                .toList();
    }

    /** The sum of the quotas that a cluster has given away, and what "default" takes. */
    public static long promisedBytes(ListTenantsResponse listing) {
        return listing.getDefaultBytes()
                + residents(listing).stream()
                        .mapToLong(tenant -> tenant.getSettings().getLimits().getQuotaBytes())
                        .sum();
    }

    /** The disk that the move of a tenant needs: half of each page of its copy may be empty. */
    public static long moveBytes(long sizeBytes) {
        return 2 * sizeBytes;
    }

    /** Its size if no version were a delta, as in a backup or in RocksDB. */
    public static long expandedBytes(TenantInfo tenant) {
        return tenant.getSizeBytes() + tenant.getDeltaSavedBytes();
    }
}
