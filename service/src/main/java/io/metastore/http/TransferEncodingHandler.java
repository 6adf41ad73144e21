package io.metastore.http;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.RoutingContext;
import java.util.List;

/**
 * Rejects unknown transfer encodings and closes the connection, because the end of such a request
 * is unknown. The transport lets those pass that end with chunked. Event loop.
 */
public final class TransferEncodingHandler implements Handler<RoutingContext> {
    private static final int BAD_REQUEST = 400;
    private static final int NOT_IMPLEMENTED = 501;

    @Override
    public void handle(RoutingContext routing) {
        HttpServerRequest request = routing.request();
        // HTTP/2 has no transfer encodings.
        List<String> encodings =
                request.version() == HttpVersion.HTTP_2
                        ? List.of()
                        : request.headers().getAll(HttpHeaders.TRANSFER_ENCODING);
        if (encodings.isEmpty()) {
            routing.next();
        } else if (request.version() == HttpVersion.HTTP_1_0) {
            refuse(request, BAD_REQUEST, "400 Bad Request");
        } else if (encodings.size() > 1 || !"chunked".equalsIgnoreCase(encodings.get(0).trim())) {
            refuse(request, NOT_IMPLEMENTED, "Unsupported transfer encoding");
        } else {
            routing.next();
        }
    }

    /**
     * The response is never completed, because the transport would then continue with the next
     * request.
     */
    private static void refuse(HttpServerRequest request, int status, String text) {
        request.response()
                .setStatusCode(status)
                .putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE)
                .putHeader(HttpHeaders.CONTENT_TYPE, "text/plain; charset=utf-8")
                .putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(text.length()))
                .write(text)
                .onComplete(written -> request.connection().close());
    }
}
