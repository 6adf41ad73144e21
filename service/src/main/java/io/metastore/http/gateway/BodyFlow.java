package io.metastore.http.gateway;

import io.metastore.message.MessageWork;
import io.vertx.core.http.HttpServerRequest;
import java.util.concurrent.Executors;

/**
 * Pauses the body of a request while one of its messages is converted on another thread. Otherwise
 * later messages would overtake it. Event loop.
 */
final class BodyFlow {
    private final HttpServerRequest request;
    private final MessageWork work;
    private boolean converting;

    BodyFlow(HttpServerRequest request, MessageWork work) {
        this.request = request;
        this.work = work;
    }

    /** Reads on, unless a message is being converted. */
    void resume() {
        if (!converting) {
            request.resume();
        }
    }

    /** Runs the conversion on another thread, and then the rest on the event loop. */
    void convert(long bytes, Runnable conversion, Runnable rest) {
        converting = true;
        request.pause();
        work.call(request, bytes, Executors.callable(conversion))
                .onComplete(
                        done -> {
                            converting = false;
                            rest.run();
                        });
    }
}
