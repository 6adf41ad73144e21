package io.metastore.http.health;

import io.vertx.ext.web.Router;
import java.util.List;

/** The routes for health checks, which the client port and the monitoring port both have. */
public final class HealthRoutes {
    private final NodeProbe probe;
    private final NodeChecks checks;
    private final HealthObserver observer;

    /**
     * @param checks the health checks of the same member
     */
    public HealthRoutes(NodeProbe probe, NodeChecks checks, HealthObserver observer) {
        this.probe = probe;
        this.checks = checks;
        this.observer = observer;
    }

    public void mount(Router router) {
        router.route("/health").handler(new HealthHandler(probe, observer));
        router.route("/livez*")
                .handler(new ChecksHandler("livez", checks.livez(), List.of(), observer));
        router.route("/readyz*")
                .handler(
                        new ChecksHandler(
                                "readyz", checks.readyz(), List.of(checks.primary()), observer));
    }
}
