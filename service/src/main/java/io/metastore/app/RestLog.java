package io.metastore.app;

import io.metastore.events.SlowWork;
import io.metastore.rest.exchange.Exchange;
import io.metastore.rest.routing.RequestObserver;
import io.metastore.rest.routing.Route;
import org.jboss.logging.Logger;

/**
 * Logs slow requests to the REST interface with their IDs, and all requests at debug level.
 * Requests that are meant to wait are never slow.
 */
final class RestLog implements RequestObserver {
    private static final Logger LOG = Logger.getLogger(RestLog.class);

    private final SlowWork slow;

    RestLog(SlowWork slow) {
        this.slow = slow;
    }

    @Override
    public void answered(Exchange exchange, Route route, long tookNanos) {
        if (!waits(exchange, route)) {
            slow.took(tookNanos)
                    .ifPresent(line -> line.detail("request-id", exchange.requestId()).to(LOG));
        }
        // Not the path itself, which can contain a key.
        LOG.debugf(
                "request stats method=%s path=%s request-id=%s took=%dus status=%d",
                route.method(),
                route.template(),
                exchange.requestId(),
                tookNanos / 1000,
                exchange.request().response().getStatusCode());
    }

    private static boolean waits(Exchange exchange, Route route) {
        return exchange.target().query().contains("wait=")
                || route.template().startsWith("/api/v1/top")
                || route.template().equals("/api/v1/locks")
                || route.template().equals("/api/v1/restore")
                || route.template().equals("/debug/jfr");
    }
}
