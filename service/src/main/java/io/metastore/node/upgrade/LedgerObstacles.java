package io.metastore.node.upgrade;

import io.metastore.api.tenant.TenantPlace;
import io.metastore.command.TenantRecord;
import io.metastore.engine.Engine;
import io.metastore.engine.TenantUsage;
import io.metastore.tenant.Register;
import io.metastore.text.ByteSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Finds why a cluster cannot go to level 8, at which tenants are charged for all that they store.
 */
public final class LedgerObstacles {
    private LedgerObstacles() {}

    public static List<String> of(Engine cluster, Register register) {
        List<String> obstacles = new ArrayList<>();
        for (TenantRecord tenant : register.all()) {
            TenantUsage usage =
                    Objects.requireNonNullElse(
                            TenantUsage.read(cluster, tenant.getNumber()), TenantUsage.NONE);
            long quota = tenant.getLimits().getQuotaBytes();
            long saved = cluster.deltas().ofTenant(tenant.getNumber()).savedBytes();
            if (!usage.isCounted()) {
                obstacles.add(
                        "the size of the tenant %s is still being counted: try again soon"
                                .formatted(tenant.getName()));
            } else if (usage.storedBytes() - saved >= quota
                    && usage.bytes() - saved < quota
                    && tenant.getPlace() != TenantPlace.GONE) {
                String counted = ByteSize.text(usage.storedBytes() - saved);
                String now = ByteSize.text(usage.bytes() - saved);
                obstacles.add(
                        "the tenant %1$s would be full, because it would count %2$s instead of %3$s: compact it, or raise its quota of %4$s with \"metastore tenant set %1$s --quota\""
                                .formatted(tenant.getName(), counted, now, ByteSize.text(quota)));
            }
        }
        return obstacles;
    }
}
