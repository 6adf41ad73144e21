package io.metastore.app;

import io.metastore.app.config.NodeConfig;
import io.metastore.connection.ClientPipeline;
import io.metastore.http.response.PlainText;
import io.metastore.message.VertxInternals;
import io.netty.util.AttributeKey;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;

/**
 * With {@code listen-client-http-urls}, these serve only HTTP, and the client URLs only gRPC, as in
 * etcd. They redirect other requests, so that browsers and tools need no second address. Event
 * loop.
 */
final class SeparateHttp {
    private static final AttributeKey<Boolean> FOR_HTTP =
            AttributeKey.valueOf(SeparateHttp.class.getName());

    private static final int TEMPORARY_REDIRECT = 307;
    private static final int UNSUPPORTED_MEDIA_TYPE = 415;

    private static final String ANOTHER = "use one of --listen-client-http-urls";

    private final HttpLocation http;

    SeparateHttp(NodeConfig config) {
        http = new HttpLocation(config.urls().listenHttp());
    }

    /** Serves all requests but those of gRPC. */
    static Handler<HttpServerRequest> only(Handler<HttpServerRequest> clients) {
        return request -> {
            if (ClientPipeline.isGrpc(request)) {
                PlainText.notFound(request);
                return;
            }
            VertxInternals.channel(request).attr(FOR_HTTP).set(true);
            clients.handle(request);
        };
    }

    void refuseOnClientUrls(RoutingContext routing) {
        HttpServerRequest request = routing.request();
        if (VertxInternals.channel(request).hasAttr(FOR_HTTP)) {
            routing.next();
            return;
        }
        Optional<String> url = http.of(request);
        url.ifPresent(found -> request.response().putHeader(HttpHeaders.LOCATION, found));
        PlainText.answer(
                request,
                url.isPresent() ? TEMPORARY_REDIRECT : UNSUPPORTED_MEDIA_TYPE,
                "this URL serves only gRPC; %s for HTTP\n"
                        .formatted(url.map("use "::concat).orElse(ANOTHER)));
    }
}
