package io.metastore.node.tenancy;

import io.metastore.log.LogLine;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.tls.Expiry;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells operators when the authorities of tenants expire. The metric has the first date, and only
 * the log names tenants, because not everybody who reads the metrics may know them. Background
 * thread.
 */
public final class TenantExpiries {
    private static final long TICK_MILLIS = 2_000;

    private final TenantTrust trust;
    private final NodeEnvironment environment;

    /** The last warning by tenant. */
    private final Map<String, String> warned = new HashMap<>();

    private volatile double daysLeft;
    private boolean measured;

    public TenantExpiries(TenantTrust trust, NodeEnvironment environment) {
        this.trust = trust;
        this.environment = environment;
    }

    public void start() {
        environment.background().every(TICK_MILLIS, this::tick);
    }

    private void tick() {
        Instant now = Instant.ofEpochMilli(environment.wallMillis().getAsLong());
        Map<String, Expiry> all = trust.expiries();
        daysLeft =
                all.values().stream()
                        .mapToDouble(first -> (double) Expiry.daysLeft(now, first.date()))
                        .min()
                        .orElse(Double.NaN);
        if (!measured && !all.isEmpty()) {
            measured = true;
            environment
                    .meters()
                    .gauge(Expiry.METRIC, Expiry.HELP, () -> daysLeft, "use", "tenants-ca");
        }
        warned.keySet().retainAll(all.keySet());
        all.forEach((tenant, first) -> first.warning(now).ifPresent(text -> warn(tenant, text)));
    }

    private void warn(String tenant, String text) {
        if (!text.equals(warned.put(tenant, text))) {
            environment.events().happened(LogLine.warn(text).detail("tenant", tenant));
        }
    }
}
