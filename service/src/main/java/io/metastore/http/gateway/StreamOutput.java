package io.metastore.http.gateway;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.metastore.message.MessageWork;
import io.metastore.message.ResponsePart;
import io.metastore.message.VertxInternals;
import io.metastore.node.limits.MessageMemory.Reservation;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Sends the responses of a streaming call as lines of JSON: {@code {"result":…}}, and after a
 * failure {@code {"error":…}}. A large one is converted on another thread, and the others wait
 * behind it.
 */
final class StreamOutput implements GatewayOutput {
    private static final String BEGINNING = "{\"result\":";
    private static final String END = "}\n";

    private final HttpServerRequest request;
    private final HttpServerResponse response;
    private final Reservation held;
    private final MessageWork work;
    private final Deque<Runnable> waiting = new ArrayDeque<>();

    /** The size of the large messages that have been announced and not written. */
    private final AtomicLong largeBytes = new AtomicLong();

    private Runnable onReady = () -> {};
    private boolean converting;

    /** Of the response in parts that has begun; null between two responses. */
    private @Nullable PartsJson parts;

    /**
     * @param held holds large responses until they have been handed over
     */
    StreamOutput(HttpServerRequest request, Reservation held, MessageWork work) {
        this.request = request;
        this.response = request.response();
        this.held = held;
        this.work = work;
        response.setChunked(true);
    }

    @Override
    public void whenReady(Runnable task) {
        onReady = task;
    }

    @Override
    public void announce(Message message) {
        if (UnaryOutput.isLarge(message)) {
            count(message.getSerializedSize());
        }
    }

    private synchronized void count(long moreBytes) {
        held.resize(UnaryOutput.COPIES * largeBytes.addAndGet(moreBytes));
    }

    @Override
    public void release() {
        held.close();
    }

    @Override
    public void message(Message message) {
        if (converting) {
            waiting.add(() -> message(message));
        } else if (UnaryOutput.isLarge(message)) {
            convert(message.getSerializedSize(), () -> line(MessageJson.printPieces(message)));
        } else {
            begin(Status.OK);
            response.write(BEGINNING + MessageJson.print(message) + END);
        }
    }

    @Override
    public void part(ResponsePart part) {
        boolean first = parts == null;
        boolean last = part instanceof ResponsePart.Events events && events.last();
        PartsJson json = Objects.requireNonNullElseGet(parts, PartsJson::new);
        parts = last ? null : json;
        int bytes = part.encoded().size();
        count(bytes);
        convert(
                bytes,
                () ->
                        Buffer.buffer(first ? BEGINNING : "")
                                .appendBuffer(json.print(part))
                                .appendString(last ? END : ""));
    }

    private void convert(int bytes, Callable<Buffer> text) {
        converting = true;
        // The message is counted already.
        work.call(request, 0, text)
                .onSuccess(line -> converted(line, bytes))
                .onFailure(
                        failure -> {
                            release();
                            response.close();
                        });
    }

    /** Some clients take each chunk of the response for a message. */
    private static Buffer line(List<Buffer> text) {
        int length = BEGINNING.length() + text.stream().mapToInt(Buffer::length).sum();
        Buffer line = Buffer.buffer(length + END.length()).appendString(BEGINNING);
        text.forEach(line::appendBuffer);
        return line.appendString(END);
    }

    private void converted(Buffer line, int bytes) {
        if (response.closed()) {
            release();
            return;
        }
        begin(Status.OK);
        response.write(line);
        count(-bytes);
        converting = false;
        while (!converting && !waiting.isEmpty()) {
            waiting.remove().run();
        }
        if (!response.ended() && isReady()) {
            onReady.run();
        }
    }

    @Override
    public void end(Status status) {
        if (converting) {
            waiting.add(() -> end(status));
        } else if (parts != null) {
            // No line of an error can follow half a line.
            VertxInternals.cutOff(request);
        } else if (status.isOk()) {
            response.end();
        } else {
            begin(status);
            response.end("{\"error\":" + GatewayErrors.json(status) + "}\n");
        }
    }

    @Override
    public boolean isReady() {
        return largeBytes.get() == 0 && !response.writeQueueFull();
    }

    private void begin(Status status) {
        if (!response.headWritten()) {
            response.setStatusCode(GatewayErrors.httpStatus(status.getCode()));
            response.putHeader(HttpHeaders.CONTENT_TYPE, "application/json");
        }
    }
}
