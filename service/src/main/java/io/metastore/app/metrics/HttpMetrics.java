package io.metastore.app.metrics;

import io.metastore.metrics.Buckets;
import io.metastore.metrics.Meters;
import io.metastore.rest.exchange.Exchange;
import io.metastore.rest.routing.RequestObserver;
import io.metastore.rest.routing.Route;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the requests to the REST interface by route and status. A route is seen from its first
 * request on. Any thread.
 */
public final class HttpMetrics implements RequestObserver {
    private record Answer(Route route, int status) {}

    private record Served(LongAdder inProgress, DurationHistogram durations) {}

    private final MeterRegistry registry;
    private final Meters meters;

    // As many as there are routes, and for each as many as it has statuses.
    private final Map<Route, Served> routes = new ConcurrentHashMap<>();
    private final Map<Answer, LongAdder> answers = new ConcurrentHashMap<>();

    public HttpMetrics(MeterRegistry registry) {
        this.registry = registry;
        this.meters = new RegistryMeters(registry);
    }

    @Override
    public void began(Exchange exchange, Route route) {
        served(route).inProgress().increment();
    }

    @Override
    public void answered(Exchange exchange, Route route, long tookNanos) {
        served(route).durations().accept(tookNanos);
    }

    @Override
    public void ended(Route route, int status) {
        served(route).inProgress().decrement();
        answers.computeIfAbsent(new Answer(route, status), this::registered).increment();
    }

    private Served served(Route route) {
        return routes.computeIfAbsent(route, this::registered);
    }

    private Served registered(Route route) {
        LongAdder inProgress = new LongAdder();
        meters.gauge(
                "metastore_http_requests_in_progress",
                "Number of requests to the REST interface that are being answered.",
                inProgress::sum,
                labels(route));
        return new Served(
                inProgress,
                new DurationHistogram(
                        registry,
                        "metastore_http_request_duration_seconds",
                        "Duration of requests to the REST interface until their answer begins.",
                        Buckets.CALLS,
                        labels(route)));
    }

    private LongAdder registered(Answer answer) {
        LongAdder count = new LongAdder();
        Route route = answer.route();
        meters.counter(
                "metastore_http_requests_total",
                "Number of completed requests to the REST interface by status.",
                count::sum,
                "method",
                route.method().name(),
                "route",
                route.template(),
                "status",
                Integer.toString(answer.status()));
        return count;
    }

    private static String[] labels(Route route) {
        return new String[] {"method", route.method().name(), "route", route.template()};
    }
}
