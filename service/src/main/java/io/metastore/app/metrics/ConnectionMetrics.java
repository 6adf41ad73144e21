package io.metastore.app.metrics;

import io.metastore.connection.ClientConnections;
import io.metastore.connection.ClientLimit;
import io.micrometer.core.instrument.MeterRegistry;

/**
 * The connections of clients, and how often clients met a limit. Keep it as long as the process.
 */
public final class ConnectionMetrics {
    private final Meters meters;

    public ConnectionMetrics(MeterRegistry registry, ClientConnections clients) {
        meters = new Meters(registry);
        meters.gauge("metastore_client_connections", "Open connections of clients.", clients::open);
        meters.gauge(
                "metastore_client_calls",
                "Calls in progress over HTTP/2, including streams.",
                clients::openCalls);
        for (ClientLimit limit : ClientLimit.values()) {
            meters.counter(
                    "metastore_client_refusals_total",
                    "Number of connections and calls refused or ended because of a limit.",
                    () -> clients.refusals(limit),
                    "limit",
                    limit.title());
        }
    }
}
