package io.metastore.http.gateway;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.StatusException;
import io.metastore.input.JsonInput;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Converts a body that arrives in parts to messages and passes them to a receiver. Stops after a
 * failure. Event loop.
 */
final class GatewayInput {
    private static final Logger LOG = Logger.getLogger(GatewayInput.class);

    /** Receives the messages. Called on the event loop. */
    interface Receiver {
        void received(Message message);

        /** All messages have been received. */
        void inputEnded();

        /** The body is invalid. No more messages follow. */
        void inputFailed(Status status);
    }

    /** Runs the conversion of a large message elsewhere, and then the rest on the event loop. */
    interface Aside {
        /**
         * Nothing else may be called on the input in the meantime.
         *
         * @param bytes the memory that the conversion takes
         */
        void run(long bytes, Runnable conversion, Runnable rest);
    }

    /** Others would wait for milliseconds if the event loop converted more at once. */
    private static final int BYTES_AT_ONCE_MAX = 64 << 10;

    /** The text, a string while it is read, and the message. */
    private static final int COPIES = 3;

    /**
     * How many bytes of an invalid body are still read. A client that sends its whole body first
     * can then read the response.
     */
    private static final int DISCARDED_BYTES_MAX = 16 << 20;

    private final Message prototype;
    private final GatewayLimits limits;
    private final JsonMessages json;
    private final Receiver receiver;
    private final Aside aside;
    private boolean ended;
    private boolean failed;
    private long discardedBytes;

    GatewayInput(Message prototype, GatewayLimits limits, Receiver receiver, Aside aside) {
        this.prototype = prototype;
        this.limits = limits;
        this.json = new JsonMessages(limits.jsonBytesMax());
        this.receiver = receiver;
        this.aside = aside;
    }

    void piece(Buffer piece) {
        if (failed) {
            discardedBytes += piece.length();
        } else {
            json.add(piece);
            receive();
        }
    }

    /** Whether everything that has arrived belonged to complete messages. */
    boolean isEmpty() {
        return json.isEmpty();
    }

    /** Whether the client keeps sending although its body is invalid. */
    boolean discardedTooMuch() {
        return discardedBytes > DISCARDED_BYTES_MAX;
    }

    void end() {
        ended = true;
        json.end();
        receive();
    }

    /** Passes on the values that have arrived, unless one of them is invalid. */
    private void receive() {
        try {
            ByteBuffer value = null;
            while (!failed && (value = json.next()) != null) {
                var conversion = new Conversion(value);
                if (value.remaining() > BYTES_AT_ONCE_MAX) {
                    aside.run(
                            COPIES * (long) value.remaining(),
                            conversion,
                            () -> {
                                conversion.passOn();
                                receive();
                            });
                    return;
                }
                conversion.run();
                conversion.passOn();
            }
        } catch (StatusException e) {
            fail(e.getStatus());
        }
        if (ended && !failed) {
            receiver.inputEnded();
        }
    }

    /** Converts one value on any thread, and passes on the result on the event loop. */
    private final class Conversion implements Runnable {
        private final ByteBuffer json;
        private @Nullable Message message;
        private Status refusal = Status.INTERNAL;

        Conversion(ByteBuffer json) {
            this.json = json;
        }

        @Override
        public void run() {
            try {
                Message read = JsonReader.read(prototype, json);
                int bytes = read.getSerializedSize();
                if (bytes <= limits.messageBytesMax()) {
                    message = read;
                } else {
                    refusal =
                            Status.RESOURCE_EXHAUSTED.withDescription(
                                    "grpc: received message larger than max (%d vs. %d)"
                                            .formatted(bytes, limits.messageBytesMax()));
                }
            } catch (JsonRefusedException e) {
                refusal = invalid("proto: " + e.getMessage());
            } catch (JsonProcessingException e) {
                refusal = invalid(JsonInput.syntaxError(e));
            } catch (IOException e) {
                refusal = invalid("the body is not valid JSON: " + e.getMessage());
            } catch (RuntimeException e) {
                LOG.error("a JSON message could not be read", e);
            }
        }

        private static Status invalid(String reason) {
            return Status.INVALID_ARGUMENT.withDescription(reason);
        }

        void passOn() {
            if (message == null) {
                fail(refusal);
            } else {
                receiver.received(message);
            }
        }
    }

    private void fail(Status status) {
        failed = true;
        json.discard();
        receiver.inputFailed(status);
    }
}
