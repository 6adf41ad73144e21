package io.metastore.app.tenants;

import static io.metastore.node.TenantState.AWAITING_DATA;

import io.metastore.node.Tenant;
import io.metastore.node.TenantState;
import io.metastore.text.PrometheusText;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * The series of each tenant. They have its name, so they are not in the registry, which anybody who
 * reaches "default" can read. Any thread.
 */
public final class TenantMetrics {
    private final Collection<Tenant> tenants;
    private final StringBuilder text = new StringBuilder();

    private TenantMetrics(Collection<Tenant> tenants) {
        this.tenants = tenants;
    }

    /** In the text format of Prometheus. */
    public static String text(Collection<Tenant> tenants) {
        return new TenantMetrics(tenants).all();
    }

    private String all() {
        add("size_bytes", "What counts for its quota.", one -> one.sizeBytes());
        add("quota_bytes", "Its quota.", one -> one.quotaBytes());
        add("alarms", "Its raised alarms.", one -> one.alarms().raised().size());
        add("revision", "Its current revision.", Tenant::revision);
        add("keys", "Its keys.", Tenant::keyCount);
        add("leases", "Its leases.", Tenant::leaseCount);
        add("standby", "1 if it is a standby.", one -> TenantState.STANDBY.isOf(one) ? 1 : 0);
        add("awaits_data", "1 until it is loaded.", one -> AWAITING_DATA.isOf(one) ? 1 : 0);
        add("lag_seconds", "Its lag as a standby.", one -> TenantState.lagMillis(one) / 1e3);
        add("backed_up", "1 if its agent reports here.", one -> one.load().getBackedUp() ? 1 : 0);
        add("watchers", "Its watchers here.", one -> one.watches().stats().watchers());
        add("connections", "Its connections here.", one -> one.counts().connections().get());
        add("connections_limit", "Its limit connections.", one -> one.limits().getConnections());
        add("message_memory_bytes", "Memory of its messages.", one -> one.messages().usedBytes());
        add("index_memory_bytes", "Memory of its indexes.", one -> one.indexes().memoryBytes());
        add("writes_total", "Its writes at this member.", one -> one.counts().writes());
        add("reads_total", "Its other requests.", one -> one.counts().reads());
        add("delays_total", "Its requests that waited for a limit.", one -> one.counts().delays());
        add("wait_seconds_total", "How long they waited.", one -> one.counts().waitedSeconds());
        add("latency_seconds", "Its p99 without waiting.", one -> one.counts().latencySeconds());
        add("refusals_total", "Requests, watchers and connections refused.", Tenant::refusals);
        return text.toString();
    }

    private void add(String suffix, String help, Function<Tenant, Number> figure) {
        Map<String, Number> series = new LinkedHashMap<>();
        tenants.forEach(tenant -> series.put(tenant.name(), figure.apply(tenant)));
        text.append(PrometheusText.metric("metastore_tenant_" + suffix, "tenant", series, help));
    }
}
