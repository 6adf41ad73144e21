package io.metastore.rest.routing;

import io.metastore.rest.exchange.Exchange;
import io.metastore.tracing.RequestSpan;
import io.metastore.tracing.Tracing;
import io.vertx.core.http.HttpServerResponse;

/**
 * Gives each sampled request a span. It names the route and never the path, which has the key.
 * Event loop.
 */
public final class RequestSpans implements RequestObserver {
    private static final int SERVER_ERRORS = 500;

    private final Tracing tracing;

    public RequestSpans(Tracing tracing) {
        this.tracing = tracing;
    }

    @Override
    public void began(Exchange exchange, Route route) {
        String method = exchange.request().method().name();
        RequestSpan span =
                tracing.begin(method + " " + route.template(), exchange.request()::getHeader);
        if (span != null) {
            span.describe("http.request.method", method);
            span.describe("http.route", route.template());
            if (!exchange.tenant().isEmpty()) {
                span.describe("metastore.tenant", exchange.tenant());
            }
            exchange.traceWith(span);
            exchange.routing().addEndHandler(ended -> end(span, exchange.request().response()));
        }
    }

    private static void end(RequestSpan span, HttpServerResponse response) {
        // A client that has left before the answer got no status.
        if (response.headWritten()) {
            span.describe("http.response.status_code", response.getStatusCode());
        }
        span.end(response.getStatusCode() >= SERVER_ERRORS ? "" : null);
    }
}
