package io.metastore.grpc.transport;

import io.grpc.Status;
import io.grpc.StatusException;
import io.metastore.grpc.transport.MessageReader.ReceivedMessage;
import io.metastore.message.MessageWork;
import io.vertx.core.AsyncResult;
import io.vertx.core.http.HttpServerRequest;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * Passes the messages of a call on, up to the number that the service has requested. Unpacks large
 * ones on another thread. Event loop.
 */
final class RequestMessages {
    /** Hears of the messages of a call. Event loop. */
    interface Receiver {
        /** Whether the call has not ended. */
        boolean isOpen();

        void received(InputStream message) throws StatusException;

        /** No more messages follow. */
        void inputEnded();

        /** The body is invalid. No more messages follow. */
        void inputFailed(Status status);
    }

    private interface Delivery {
        void run() throws StatusException;
    }

    private final HttpServerRequest request;
    private final MessageReader reader;
    private final MessageWork work;
    private final Receiver receiver;
    private final boolean single;
    private long wanted;
    private boolean delivering = true;
    private boolean unpacking;
    private boolean paused;
    private boolean bodyEnded;
    private boolean ended;

    /**
     * Nothing is passed on before {@link #start}.
     *
     * @param single whether the client sends only one message; anything after it is ignored
     */
    RequestMessages(
            HttpServerRequest request,
            MessageReader reader,
            MessageWork work,
            Receiver receiver,
            boolean single) {
        this.request = request;
        this.reader = reader;
        this.work = work;
        this.receiver = receiver;
        this.single = single;
        request.handler(
                piece -> {
                    if (receiver.isOpen() && !ended && !(single && unpacking)) {
                        reader.add(piece);
                        deliver();
                    }
                });
        request.endHandler(
                end -> {
                    bodyEnded = true;
                    deliver();
                });
    }

    void start() {
        delivering = false;
        deliver();
        request.resume();
    }

    void request(int messages) {
        wanted += messages;
        deliver();
    }

    /** Called when the call has ended. */
    void discard() {
        reader.discard();
    }

    /** Whether the client has closed its side of the stream. */
    boolean isBodyEnded() {
        return bodyEnded;
    }

    private void deliver() {
        if (delivering || unpacking) {
            return;
        }
        delivering(
                () -> {
                    while (receiver.isOpen() && !ended && deliverNext()) {}
                });
        pause(receiver.isOpen() && (wanted == 0 || (unpacking && !single)));
    }

    /** A service can request more messages while it receives one. */
    private void delivering(Delivery delivery) {
        delivering = true;
        try {
            delivery.run();
        } catch (StatusException e) {
            receiver.inputFailed(e.getStatus());
        } finally {
            delivering = false;
        }
    }

    private void pause(boolean full) {
        if (full != paused) {
            paused = full;
            if (full) {
                request.pause();
            } else {
                request.resume();
            }
        }
    }

    /** Whether more messages may follow at once. */
    private boolean deliverNext() throws StatusException {
        @Nullable ReceivedMessage message = wanted > 0 ? reader.next() : null;
        if (message == null) {
            if (bodyEnded && (wanted > 0 || reader.isEmpty())) {
                reader.finish(single);
                end();
            }
            return false;
        }
        wanted--;
        if (message.takesLong()) {
            unpack(message);
            return false;
        }
        pass(message.content());
        return true;
    }

    private void unpack(ReceivedMessage message) {
        unpacking = true;
        work.call(request, message.bytes(), message::content).onComplete(this::unpacked);
    }

    private void unpacked(AsyncResult<InputStream> message) {
        unpacking = false;
        if (message.succeeded()) {
            delivering(() -> pass(message.result()));
        } else {
            receiver.inputFailed(Status.fromThrowable(message.cause()));
        }
        deliver();
    }

    private void pass(InputStream message) throws StatusException {
        receiver.received(message);
        if (single) {
            end();
        }
    }

    private void end() {
        ended = true;
        receiver.inputEnded();
    }
}
