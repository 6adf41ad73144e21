package io.metastore.grpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.RangeStreamResponse;
import io.metastore.node.kv.RangePieces;
import io.metastore.node.runtime.Failures;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A RangeStream call: reads the next part whenever the client is ready for it. Event loop. */
final class RangeStreamCall {
    private final ServerCallStreamObserver<RangeStreamResponse> observer;
    private @Nullable RangePieces reader;
    private boolean reading;
    private boolean ended;

    private RangeStreamCall(ServerCallStreamObserver<RangeStreamResponse> observer) {
        this.observer = observer;
    }

    static void start(
            ServerCallStreamObserver<RangeStreamResponse> observer,
            Supplier<CompletionStage<RangePieces>> range) {
        RangeStreamCall call = new RangeStreamCall(observer);
        observer.setOnCancelHandler(call::end);
        observer.setOnReadyHandler(call::send);
        range.get().whenComplete(call::opened);
    }

    private void opened(@Nullable RangePieces opened, @Nullable Throwable failure) {
        if (opened == null) {
            fail(Objects.requireNonNull(failure));
            return;
        }
        reader = opened;
        send();
    }

    private void send() {
        while (!ended && !reading && reader != null && observer.isReady()) {
            RangePieces pieces = reader;
            reading = true;
            CompletableFuture<Void> sent =
                    Failures.inStage(pieces::next)
                            .thenAccept(piece -> send(piece, pieces.isFinished()))
                            .exceptionally(this::fail)
                            .toCompletableFuture();
            if (!sent.isDone()) {
                var unused = sent.thenRun(this::send);
                return;
            }
        }
    }

    private void send(RangeResponse piece, boolean last) {
        if (!ended) {
            observer.onNext(RangeStreamResponse.newBuilder().setRangeResponse(piece).build());
            if (last) {
                end();
                observer.onCompleted();
            }
        }
        reading = false;
    }

    private @Nullable Void fail(Throwable failure) {
        if (!ended) {
            end();
            Calls.fail(observer, failure);
        }
        return null;
    }

    private void end() {
        ended = true;
    }
}
