package io.metastore.app.metrics;

import io.metastore.rest.exchange.Exchange;
import io.metastore.rest.routing.RequestObserver;
import io.metastore.rest.routing.Route;
import java.util.regex.Pattern;

/**
 * Measures the REST requests for keys and leases, as {@link RpcMetrics} does for gRPC and the
 * gateway. Requests that are meant to wait are left out. Event loop.
 */
public final class HttpLatency implements RequestObserver {
    private static final Pattern DATA =
            Pattern.compile("/(kv|store|api/v1/(keys|txn|batch|leases))\\b");
    private static final Pattern WAIT = Pattern.compile("(^|[?&])wait=");

    private final DurationHistogram durations;

    public HttpLatency(NodeHistograms histograms) {
        durations = histograms.httpRequests();
    }

    @Override
    public void answered(Exchange exchange, Route route, long tookNanos) {
        if (DATA.matcher(route.template()).lookingAt()
                && !WAIT.matcher(exchange.target().query()).find()) {
            durations.accept(exchange.trace().answered(tookNanos));
        }
    }
}
