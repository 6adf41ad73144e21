package io.metastore.http.gateway;

import com.google.protobuf.Message;
import io.grpc.Status;
import io.metastore.message.MessageWork;
import io.metastore.node.kv.MessageMemory.Reservation;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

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
            convert(message);
        } else {
            begin(Status.OK);
            response.write(BEGINNING + MessageJson.print(message) + END);
        }
    }

    private void convert(Message message) {
        converting = true;
        int bytes = message.getSerializedSize();
        // The message is counted already.
        work.call(request, 0, () -> line(MessageJson.printPieces(message)))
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
