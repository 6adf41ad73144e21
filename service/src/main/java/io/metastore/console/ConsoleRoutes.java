package io.metastore.console;

import io.metastore.console.ConsoleSettings.Mode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/** Adds the console to the client port. */
public final class ConsoleRoutes {
    private static final int FOUND = 302;

    private static final int FORBIDDEN = 403;

    private ConsoleRoutes() {}

    public static boolean wantsPage(RoutingContext routing) {
        String accepted = routing.request().getHeader(HttpHeaders.ACCEPT);
        return accepted != null && accepted.contains("text/html");
    }

    /** Tells a browser why it has reached no tenant. The page needs no further file. */
    public static void askForCertificate(RoutingContext routing) {
        routing.response()
                .setStatusCode(FORBIDDEN)
                .putHeader(HttpHeaders.CONTENT_TYPE, "text/html; charset=utf-8")
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .end(Buffer.buffer(ConsoleResources.read("certificate.html")));
    }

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
        if (!wantsPage(routing)) {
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
