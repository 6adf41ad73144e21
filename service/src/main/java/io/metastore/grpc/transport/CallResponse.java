package io.metastore.grpc.transport;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import io.grpc.Metadata;
import io.grpc.Status;
import io.metastore.message.VertxInternals;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the responses of a call on its HTTP/2 stream. Never sends anything on a closed stream,
 * because the transport would then close the whole connection with all other calls on it. Event
 * loop.
 */
final class CallResponse {
    private static final CharSequence GRPC = HttpHeaders.createOptimized("application/grpc");
    private static final int PREFIX_BYTES = 5;
    private static final byte UNCOMPRESSED = 0;
    private static final long NO_ERROR = 0;

    /**
     * Messages from this size on wait outside the heap until the client reads them. The collector
     * would copy them again and again, and the transport would copy them there anyway.
     */
    private static final int OFF_HEAP_BYTES_MIN = 2 << 10;

    /** Larger ones are too large for the allocator's pool. The collector does not copy them. */
    private static final int OFF_HEAP_BYTES_MAX = 4 << 20;

    private final HttpServerResponse response;
    private final Channel channel;
    private boolean hasMessages;

    CallResponse(HttpServerRequest request) {
        this.response = request.response();
        this.channel = VertxInternals.channel(request);
        response.putHeader(HttpHeaders.CONTENT_TYPE, GRPC);
    }

    boolean isReady() {
        return !response.closed() && !response.writeQueueFull();
    }

    /** Sent with the first message, or with the status if there is no message. */
    void headers(Metadata headers) {
        HttpMetadata.write(headers, response.headers());
    }

    void message(MessageLite message) {
        if (response.closed()) {
            return;
        }
        hasMessages = true;
        int size = PREFIX_BYTES + message.getSerializedSize();
        ByteBuf bytes = outsideHeap(size);
        if (bytes == null) {
            response.write(
                    Buffer.buffer(
                            Unpooled.wrappedBuffer(
                                    write(message, ByteBuffer.allocate(size)).array())));
            return;
        }
        write(message, bytes.nioBuffer(0, size));
        response.write(Buffer.buffer(bytes.writerIndex(size)))
                .onSuccess(sent -> bytes.release())
                .onFailure(reset -> releaseAfterWrites(bytes));
    }

    /** Memory for a large message; null if the message is not, or if there is no such memory. */
    private static @Nullable ByteBuf outsideHeap(int size) {
        if (size < OFF_HEAP_BYTES_MIN || size > OFF_HEAP_BYTES_MAX) {
            return null;
        }
        try {
            return ByteBufAllocator.DEFAULT.directBuffer(size, size);
        } catch (OutOfMemoryError full) {
            // Clients that do not read can use up -XX:MaxDirectMemorySize. The heap has room.
            return null;
        }
    }

    /**
     * If a client resets its stream, the beginning of the message may still wait for the socket.
     * The client would receive what others write to this memory. Empty data waits behind it.
     */
    private void releaseAfterWrites(ByteBuf bytes) {
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> bytes.release());
    }

    private static ByteBuffer write(MessageLite message, ByteBuffer bytes) {
        bytes.put(0, UNCOMPRESSED).putInt(1, bytes.capacity() - PREFIX_BYTES);
        var content = CodedOutputStream.newInstance(bytes.position(PREFIX_BYTES));
        try {
            message.writeTo(content);
            content.flush();
        } catch (IOException e) {
            throw new UncheckedIOException("the message is larger than it says", e);
        }
        return bytes;
    }

    /**
     * Ends the call. If the client has not closed its side, the stream is reset so that it does not
     * stay half-open.
     */
    void end(Status status, Metadata trailers, BooleanSupplier clientHasEnded) {
        if (response.closed()) {
            return;
        }
        var target = hasMessages ? response.trailers() : response.headers();
        HttpMetadata.write(trailers, target);
        HttpMetadata.write(status, target);
        var sent = response.end();
        if (!clientHasEnded.getAsBoolean()) {
            sent.onSuccess(
                    done -> {
                        if (!clientHasEnded.getAsBoolean()) {
                            response.reset(NO_ERROR);
                        }
                    });
        }
    }
}
