package io.metastore.raft.jraft.network;

import com.google.protobuf.BytesValue;
import com.google.protobuf.UnsafeByteOperations;
import io.metastore.peer.AnswerReceiver;
import io.metastore.peer.PeerTransport;
import io.metastore.peer.RequestFailure;
import io.metastore.peer.RequestType;
import io.metastore.peer.RequestType.Lane;
import io.metastore.raft.NotLeaderException;
import io.metastore.raft.ProposalLostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Sends peer calls. A call fails with {@link NotLeaderException} when the handler has certainly not
 * seen it, and with {@link ProposalLostException} when that is not known. Any thread.
 */
public final class PeerCalls {
    public static final int BODY_BYTES_MAX = 16 * 1024 * 1024;
    static final int IN_FLIGHT_MAX = 256;

    /** Larger calls use a connection on which they delay neither votes nor small calls. */
    private static final int SMALL_BYTES_MAX = 64 * 1024;

    private final PeerTransport transport;
    private final LongConsumer failed;
    private final Semaphore room = new Semaphore(IN_FLIGHT_MAX);

    /**
     * @param failed is told of each member that did not answer
     */
    public PeerCalls(PeerTransport transport, LongConsumer failed) {
        this.transport = transport;
        this.failed = failed;
    }

    public CompletionStage<byte[]> call(
            long memberId,
            RequestType<BytesValue, BytesValue> type,
            byte[] body,
            long timeoutMillis) {
        if (!room.tryAcquire()) {
            return CompletableFuture.failedStage(
                    new NotLeaderException("too many peer calls in flight"));
        }
        var answer = new CompletableFuture<byte[]>();
        transport.send(
                memberId,
                body.length > SMALL_BYTES_MAX ? type.on(Lane.BULK) : type,
                BytesValue.of(UnsafeByteOperations.unsafeWrap(body)),
                timeoutMillis,
                new AnswerReceiver<BytesValue>() {
                    @Override
                    public void answered(BytesValue value) {
                        room.release();
                        answer.complete(value.getValue().toByteArray());
                    }

                    @Override
                    public void failed(RequestFailure failure) {
                        room.release();
                        if (failure.kind() != RequestFailure.Kind.REJECTED) {
                            failed.accept(memberId);
                        }
                        answer.completeExceptionally(exception(failure));
                    }
                });
        return answer.minimalCompletionStage();
    }

    private static RuntimeException exception(RequestFailure failure) {
        String message = "peer call failed: " + failure.getMessage();
        return failure.hadNoEffect()
                ? new NotLeaderException(message, failure)
                : new ProposalLostException(message, failure);
    }

    /** Runs a handler and turns an exception into a failed stage. */
    public static CompletionStage<byte[]> guarded(Supplier<CompletionStage<byte[]>> handler) {
        try {
            return handler.get();
        } catch (RuntimeException e) {
            return CompletableFuture.failedStage(e);
        }
    }
}
