package io.metastore.http;

import io.metastore.http.response.PlainText;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;

/**
 * Serves {@code /version}. Event loop.
 *
 * @param server the etcd version of this member, such as {@code 3.7.3}
 * @param cluster the version that all members support and store, such as {@code 3.7.0}
 */
public record VersionHandler(String server, String cluster) implements Handler<RoutingContext> {
    @Override
    public void handle(RoutingContext routing) {
        if (PlainText.allowsGet(routing.request())) {
            var body =
                    JsonObject.of("etcdserver", server, "etcdcluster", cluster, "storage", cluster);
            routing.response()
                    .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                    .end(body.encode());
        }
    }
}
