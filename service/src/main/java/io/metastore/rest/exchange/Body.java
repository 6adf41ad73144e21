package io.metastore.rest.exchange;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.metastore.message.VertxInternals;
import io.metastore.rest.problem.ProblemCode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Reads the body of a request up to a limit. Event loop. */
final class Body {
    /**
     * How many bytes of an unwanted body are still read. A client that sends its whole body first
     * can then read the answer.
     */
    private static final long DISCARDED_BYTES_MAX = 16L << 20;

    private final HttpServerRequest request;
    private final long bytesMax;
    private final CompletableFuture<ByteString> complete = new CompletableFuture<>();
    private ByteString received = ByteString.EMPTY;

    private Body(HttpServerRequest request, long bytesMax) {
        this.request = request;
        this.bytesMax = bytesMax;
    }

    /** Fails with a problem if the body is too large. Never completes if the client leaves. */
    static CompletionStage<ByteString> read(HttpServerRequest request, long bytesMax) {
        Body body = new Body(request, bytesMax);
        request.handler(body::piece);
        request.endHandler(end -> body.complete.complete(body.received));
        request.resume();
        return body.complete;
    }

    private void piece(Buffer piece) {
        if (received.size() + (long) piece.length() > bytesMax) {
            received = ByteString.EMPTY;
            discard(request);
            complete.completeExceptionally(
                    ProblemCode.TOO_LARGE.exception(
                            "the body has more than the allowed " + bytesMax + " bytes"));
        } else {
            received = received.concat(UnsafeByteOperations.unsafeWrap(piece.getBytes()));
        }
    }

    /** Reads what is left of a body, and disconnects a client that does not stop sending. */
    static void discard(HttpServerRequest request) {
        long[] bytes = {0};
        request.handler(
                piece -> {
                    bytes[0] += piece.length();
                    if (bytes[0] > DISCARDED_BYTES_MAX) {
                        VertxInternals.cutOff(request);
                    }
                });
        request.resume();
    }
}
