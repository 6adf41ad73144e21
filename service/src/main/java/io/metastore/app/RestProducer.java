package io.metastore.app;

import io.metastore.address.UrlHosts;
import io.metastore.app.config.CurrentConfig;
import io.metastore.app.config.NodeConfig;
import io.metastore.app.metrics.HttpLatency;
import io.metastore.app.metrics.HttpMetrics;
import io.metastore.app.metrics.NodeHistograms;
import io.metastore.message.MessageWork;
import io.metastore.node.Node;
import io.metastore.rest.RestRoutes;
import io.metastore.rest.exchange.Call;
import io.metastore.rest.resource.Handover;
import io.metastore.rest.routing.RequestObserver;
import io.metastore.rest.routing.RequestSpans;
import io.metastore.rest.routing.RestSettings;
import io.metastore.tracing.Tracing;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import io.quarkus.arc.Unremovable;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Creates the REST interface. */
@SuppressWarnings("deprecation") // The platform brings the registry of the former library.
@Singleton
final class RestProducer {
    @Produces
    @Singleton
    RestRoutes routes(
            Node node,
            CurrentConfig config,
            RestSettings settings,
            HttpMetrics metrics,
            NodeHistograms histograms,
            MessageWork work,
            Tracing tracing) {
        List<RequestObserver> observers =
                new ArrayList<>(
                        List.of(
                                metrics,
                                new HttpLatency(histograms),
                                new RestLog(
                                        HttpProducer.slowRequests(
                                                "answering an HTTP request", config))));
        if (tracing.isOn()) {
            observers.add(new RequestSpans(tracing));
        }
        return new RestRoutes(node, node.tenant().callers(), observers, settings, work);
    }

    /** For the parameters of resources. */
    @Produces
    @Unremovable
    Call call(RoutingContext routing) {
        return Handover.of(routing).call();
    }

    @Produces
    @Singleton
    HttpMetrics metrics(PrometheusMeterRegistry registry) {
        return new HttpMetrics(registry);
    }

    @Produces
    @Singleton
    static RestSettings settings(CurrentConfig current) {
        NodeConfig config = current.get();
        Set<String> hosts = new HashSet<>(config.values().list("host-whitelist"));
        config.urls().advertiseClient().stream()
                .map(UrlHosts::host)
                .filter(host -> !host.isEmpty())
                .forEach(hosts::add);
        return new RestSettings(
                Set.copyOf(config.values().list("cors")),
                hosts,
                config.security().certificateUsers(),
                config.values().count("max-request-bytes"),
                () -> current.get().values().count("max-event-streams"),
                config.values().flag("enable-store-api"));
    }
}
