package io.metastore.app;

import io.metastore.app.config.NodeConfig;
import io.metastore.connection.ClientConnections;
import io.metastore.connection.ClientPipeline;
import io.metastore.console.ConsoleRoutes;
import io.metastore.console.ConsoleSettings.Mode;
import io.metastore.console.ReadOnlyPages;
import io.metastore.grpc.transport.GrpcRoute;
import io.metastore.http.HttpRoutes;
import io.metastore.http.MetricsHandler;
import io.metastore.http.TransferEncodingHandler;
import io.metastore.rest.RestRoutes;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import io.vertx.ext.web.Router;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

/** All routes of the client port, in the order in which a request meets them. */
@SuppressWarnings("deprecation") // Quarkus brings the registry of the former library.
@Singleton
final class ClientRoutes {
    void mount(
            @Observes Router router,
            NodeConfig config,
            ClientConnections clients,
            GrpcRoute grpc,
            RestRoutes rest,
            HttpRoutes http,
            PrometheusMeterRegistry registry) {
        // Before Quarkus' own routes. Those without a path see the request as it was sent.
        int order = Integer.MIN_VALUE;
        router.route().order(order++).failureHandler(HttpRoutes::refuseMalformed);
        router.route().order(order++).handler(ClientPipeline.route(clients));
        router.route().order(order++).handler(grpc);
        router.route().order(order++).handler(new TransferEncodingHandler());
        if (!config.urls().listenHttp().isEmpty()) {
            router.route().order(order++).handler(new SeparateHttp(config)::refuseOnClientUrls);
        }
        if (config.console().mode() == Mode.READ_ONLY) {
            router.route().order(order++).handler(new ReadOnlyPages());
        }
        router.route().order(order++).handler(rest.paths());
        router.route("/metrics").order(order).handler(new MetricsHandler(registry::scrape));

        // Among Quarkus' own routes, each bound to its path.
        http.mount(router); // /version, /health, /livez, /readyz, /v3, /v3beta, /debug/vars
        router.route("/debug/*").handler(rest.debug(config.values().flag("enable-pprof")));
        ConsoleRoutes.mount(router, config.console()); // /console, and / for browsers
        // Then Quarkus REST, at /api/v1, for the requests that rest.paths() hands over.

        // What nobody else has answered.
        var root = config.values().flag("enable-store-api") ? router.route() : router.route("/");
        root.last().handler(rest.root());
    }
}
