package io.metastore.rest.events;

import io.metastore.connection.ClientPipeline;
import io.metastore.rest.exchange.Exchange;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Writes messages in their order. Long ones become text on a worker; those behind them wait
 * meanwhile. Event loop.
 */
final class EventWriter {
    private final Exchange exchange;
    private final Runnable onIdle;
    private final Deque<EventMessage> waiting = new ArrayDeque<>();

    /** Releases the memory of the messages that wait to become text. */
    private Runnable counted = () -> {};

    private boolean working;
    private boolean ending;
    private boolean quiet;

    /**
     * @param onIdle called when everything has been written after a wait
     */
    EventWriter(Exchange exchange, Runnable onIdle) {
        this.exchange = exchange;
        this.onIdle = onIdle;
    }

    void add(EventMessage message) {
        add(List.of(message));
    }

    void add(List<EventMessage> messages) {
        waiting.addAll(messages);
        write();
        if (working) {
            Runnable earlier = counted;
            Runnable own =
                    ClientPipeline.respond(
                            exchange.request(),
                            messages.stream().mapToLong(EventMessage::sizeBytes).sum());
            counted =
                    () -> {
                        earlier.run();
                        own.run();
                    };
        }
    }

    /** Whether the client can take more now. */
    boolean isReady() {
        return !working && exchange.isOpen() && !response().writeQueueFull();
    }

    /** Ends the stream behind the messages that wait. */
    void end() {
        ending = true;
        write();
    }

    /** Writes a comment if nothing else has been written since the last call. */
    boolean keepAlive() {
        boolean wasQuiet = quiet;
        if (wasQuiet && isReady()) {
            response().write(":\n\n");
        }
        quiet = true;
        return wasQuiet;
    }

    private void write() {
        if (working || !exchange.isOpen()) {
            return;
        }
        List<Buffer> ready = new ArrayList<>(1);
        long bytes = 0;
        while (!working && !waiting.isEmpty()) {
            EventMessage next = waiting.remove();
            CompletionStage<Buffer> stage = next.text(exchange);
            CompletableFuture<Buffer> text = stage.toCompletableFuture();
            bytes += next.sizeBytes();
            if (!text.isDone() || text.isCompletedExceptionally()) {
                working = true;
                // Each of the streams that wait for the same text writes it in its own turn.
                stage.whenCompleteAsync(this::worked, exchange.eventLoop());
            } else {
                ready.add(text.join());
                if (bytes > Exchange.BYTES_AT_ONCE_MAX) {
                    // Other clients of this event loop come first.
                    working = true;
                    exchange.eventLoop().execute(this::goOn);
                }
            }
        }
        write(ready);
        if (ending && !working) {
            response().end();
        }
    }

    private void worked(Buffer text, Throwable failure) {
        if (failure != null) {
            release();
            exchange.abort();
            return;
        }
        if (exchange.isOpen()) {
            write(List.of(text));
        }
        goOn();
    }

    private void goOn() {
        working = false;
        write();
        if (!working) {
            release();
            onIdle.run();
        }
    }

    private void release() {
        counted.run();
        counted = () -> {};
    }

    /** Writes once, because each write is a system call. */
    private void write(List<Buffer> texts) {
        if (texts.isEmpty()) {
            return;
        }
        quiet = false;
        if (texts.size() == 1) {
            // Other streams write the same buffer, so it must not grow.
            response().write(texts.get(0));
            return;
        }
        Buffer all = Buffer.buffer(texts.stream().mapToInt(Buffer::length).sum());
        texts.forEach(all::appendBuffer);
        response().write(all);
    }

    private HttpServerResponse response() {
        return exchange.request().response();
    }
}
