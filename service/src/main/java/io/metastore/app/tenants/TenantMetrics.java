package io.metastore.app.tenants;

import io.metastore.node.Tenant;
import java.util.Collection;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The series of each tenant. They have its name, so they are not in the registry, which anybody who
 * reaches "default" can read. Any thread.
 */
public final class TenantMetrics {
    private record Series(String name, String help, ToLongFunction<Tenant> figure) {}

    private static final List<Series> ALL =
            List.of(
                    new Series(
                            "metastore_tenant_size_bytes",
                            "What counts for the quota of a tenant.",
                            tenant -> tenant.guards().stateBytes()),
                    new Series(
                            "metastore_tenant_quota_bytes",
                            "The quota of a tenant.",
                            tenant -> tenant.guards().quotaBytes()),
                    new Series(
                            "metastore_tenant_alarms",
                            "The raised alarms of a tenant.",
                            tenant -> tenant.guards().alarms().raised().size()),
                    new Series(
                            "metastore_tenant_revision",
                            "The current revision of a tenant.",
                            Tenant::revision),
                    new Series("metastore_tenant_keys", "The keys of a tenant.", Tenant::keyCount),
                    new Series(
                            "metastore_tenant_leases",
                            "The leases of a tenant.",
                            Tenant::leaseCount),
                    new Series(
                            "metastore_tenant_watchers",
                            "The watchers of a tenant at this member.",
                            tenant -> tenant.watches().stats().watchers()),
                    new Series(
                            "metastore_tenant_connections",
                            "The connections of a tenant to this member.",
                            tenant -> tenant.counts().connections().get()),
                    new Series(
                            "metastore_tenant_connections_limit",
                            "Its limit connections.",
                            tenant -> tenant.limits().getConnections()),
                    new Series(
                            "metastore_tenant_message_memory_bytes",
                            "The memory of its requests and responses at this member.",
                            tenant -> tenant.messages().usedBytes()),
                    new Series(
                            "metastore_tenant_index_memory_bytes",
                            "The memory of the indexes of a tenant at this member.",
                            tenant -> tenant.indexes().memoryBytes()),
                    new Series(
                            "metastore_tenant_writes_total",
                            "Writes of a tenant at this member.",
                            tenant -> tenant.counts().writes()),
                    new Series(
                            "metastore_tenant_reads_total",
                            "Its other requests.",
                            tenant -> tenant.counts().reads()),
                    new Series(
                            "metastore_tenant_delays_total",
                            "Its requests that have waited for a rate.",
                            tenant -> tenant.counts().delays()),
                    new Series(
                            "metastore_tenant_refusals_total",
                            "Its requests, watchers and connections that a limit has refused.",
                            Tenant::refusals));

    private TenantMetrics() {}

    /** In the text format of Prometheus. No character of a name needs an escape. */
    public static String text(Collection<Tenant> tenants) {
        var text = new StringBuilder();
        for (Series series : tenants.isEmpty() ? List.<Series>of() : ALL) {
            text.append(
                    "# HELP %1$s %2$s\n# TYPE %1$s %3$s\n"
                            .formatted(
                                    series.name(),
                                    series.help(),
                                    series.name().endsWith("_total") ? "counter" : "gauge"));
            for (Tenant tenant : tenants) {
                text.append(series.name())
                        .append("{tenant=\"")
                        .append(tenant.name())
                        .append("\"} ")
                        .append(series.figure().applyAsLong(tenant))
                        .append('\n');
            }
        }
        return text.toString();
    }
}
