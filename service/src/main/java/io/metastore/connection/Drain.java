package io.metastore.connection;

import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;

/**
 * Tells the writer of a response that its client can take more, in a task of its own. The transport
 * reports this from inside a write, even one of the same response. A writer would then send its
 * next part before it has noted that the present one is sent. Event loop.
 */
public final class Drain implements Handler<Void> {
    private final HttpServerResponse response;
    private final Runnable writer;
    private boolean scheduled;

    private Drain(HttpServerResponse response, Runnable writer) {
        this.response = response;
        this.writer = writer;
    }

    /** Runs the writer whenever the response has room again, until it has ended. */
    public static void whenever(HttpServerResponse response, Runnable writer) {
        response.drainHandler(new Drain(response, writer));
    }

    /** Like {@link #whenever}, but only the next time. */
    public static void once(HttpServerResponse response, Runnable writer) {
        whenever(
                response,
                () -> {
                    response.drainHandler(null);
                    writer.run();
                });
    }

    @Override
    public void handle(Void drained) {
        if (!scheduled) {
            scheduled = true;
            Vertx.currentContext().runOnContext(later -> run());
        }
    }

    private void run() {
        scheduled = false;
        if (!response.ended() && !response.closed()) {
            writer.run();
        }
    }
}
