package io.metastore.rest.exchange;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Makes an {@code EventSource} come back later. It gives up for good after any status but 200, so a
 * problem that passes is sent as a stream that ends at once. Event loop.
 */
public final class EventSourceRetry {
    private static final int OK = 200;
    private static final String TYPE = "text/event-stream";
    private static final Set<Integer> PASSING = Set.of(429, 503, 504);
    private static final int PAUSE_MILLIS_MIN = 1_000;
    private static final int PAUSE_MILLIS_MAX = 5_000;

    private EventSourceRetry() {}

    /** The field with a random pause, so that clients do not all come back at the same time. */
    public static String pause() {
        int millis = ThreadLocalRandom.current().nextInt(PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX + 1);
        return "retry: " + millis + "\n";
    }

    /** Whether the request is that of an {@code EventSource}, and another try may succeed. */
    static boolean isWanted(Exchange exchange, int status) {
        HttpServerRequest request = exchange.request();
        return PASSING.contains(status)
                && request.method().equals(HttpMethod.GET)
                && exchange.target().path().equals("/api/v1/watch")
                && TYPE.equals(request.getHeader(HttpHeaders.ACCEPT));
    }

    /**
     * Sends the problem as the only message.
     *
     * @param problem the document, in one line
     */
    static void send(Exchange exchange, Buffer problem) {
        // A client may forget its position when it gets a message without an id.
        String last = exchange.request().getHeader("Last-Event-ID");
        String id = last != null && last.matches("[0-9]+") ? "id: " + last + "\n" : "";
        String head = pause() + id + "event: rejected\ndata: ";
        exchange.begin(OK, exchange.revision())
                .putHeader(HttpHeaders.CONTENT_TYPE, TYPE)
                .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .end(Buffer.buffer(head).appendBuffer(problem).appendString("\n\n"));
    }
}
