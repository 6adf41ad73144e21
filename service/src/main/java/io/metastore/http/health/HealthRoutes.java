package io.metastore.http.health;

import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.function.Function;

/** The routes for health checks, which the client port and the monitoring port both have. */
public final class HealthRoutes {
    /** Under this key, an earlier route notes the name of a request's tenant, unless "default". */
    public static final String TENANT = "tenant";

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
                .handler(
                        new ChecksHandler("livez", checks.livez(), routing -> List.of(), observer));
        Function<RoutingContext, List<NodeCheck>> optional =
                routing -> List.of(checks.primary(routing.get(TENANT)));
        router.route("/readyz*")
                .handler(new ChecksHandler("readyz", checks.readyz(), optional, observer));
    }
}
