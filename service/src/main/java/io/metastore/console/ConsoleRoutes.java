package io.metastore.console;

import io.metastore.console.ConsoleSettings.Mode;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/** Adds the console to the client port. */
public final class ConsoleRoutes {
    private static final int FOUND = 302;

    private ConsoleRoutes() {}

    public static void mount(Router router, ConsoleSettings settings) {
        if (settings.mode() == Mode.OFF) {
            return;
        }
        router.route("/console*")
                .handler(
                        new ConsoleHandler(
                                () -> new ConsoleFiles(ConsoleResources.read(), settings)));
        router.get("/").handler(ConsoleRoutes::lead);
    }

    /** Leads browsers to the console. Others learn about the HTTP interface there. */
    private static void lead(RoutingContext routing) {
        String accepted = routing.request().getHeader(HttpHeaders.ACCEPT);
        if (accepted == null || !accepted.contains("text/html")) {
            routing.next();
            return;
        }
        routing.response()
                .setStatusCode(FOUND)
                .putHeader(HttpHeaders.LOCATION, "console/")
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .end();
    }
}
