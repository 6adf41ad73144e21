package io.metastore.connection;

import io.vertx.ext.web.Router;

/** Lets a server for tests treat its connections as a member does. */
public final class PreparedConnections {
    private PreparedConnections() {}

    /** Must be called before routes are added. */
    public static void on(Router router) {
        router.route().handler(new ConnectionHandlers(new SilenceLimits(0, 0)));
    }
}
