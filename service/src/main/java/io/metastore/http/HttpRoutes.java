package io.metastore.http;

import io.metastore.http.gateway.GatewayHandler;
import io.metastore.http.health.HealthRoutes;
import io.vertx.core.Handler;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/** The paths that etcd has, except {@code /metrics}. */
public final class HttpRoutes {
    private final HttpAccess access;
    private final HealthRoutes health;
    private final Optional<GatewayHandler> gateway;
    private final VersionHandler version;

    /**
     * @param gateway empty if the JSON gateway is disabled
     */
    public HttpRoutes(
            HttpAccess access,
            HealthRoutes health,
            Optional<GatewayHandler> gateway,
            VersionHandler version) {
        this.access = access;
        this.health = health;
        this.gateway = gateway;
        this.version = version;
    }

    /** Each route is bound to its path, so gRPC calls never pass through one. */
    public void mount(Router router) {
        Handler<RoutingContext> guard = new AccessHandler(access);
        for (String path : new String[] {"/v3*", "/version", "/health", "/livez*", "/readyz*"}) {
            router.route(path).handler(guard);
        }
        router.route("/version").handler(version);
        health.mount(router);
        gateway.ifPresent(
                handler -> {
                    router.route("/v3/*").handler(handler);
                    router.route("/v3beta/*").handler(handler);
                });
    }
}
