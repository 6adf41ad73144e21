package io.metastore.cli.bench.load;

import io.grpc.stub.StreamObserver;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC stream of a single client that waits for one response at a time. The client's thread sends
 * requests, and the network thread receives responses. A broken stream cannot be reused.
 *
 * @param <Q> type of requests
 * @param <A> type of responses
 * @param <W> type of the object that waits for a response
 */
abstract class ClientStream<Q, A, W> implements StreamObserver<A> {
    private final AtomicReference<@Nullable W> waiting = new AtomicReference<>();
    private @Nullable StreamObserver<Q> requests;
    private volatile boolean broken;

    /** Notifies the waiting object that there will be no response. */
    abstract void failed(W who, Throwable failure);

    /** The error to report if the server closes the stream without one. */
    abstract Throwable ended();

    /** Opens the stream. Must be called first. */
    final void open(Function<StreamObserver<A>, StreamObserver<Q>> call) {
        requests = call.apply(this);
    }

    final boolean isBroken() {
        return broken;
    }

    /** Sends a request and registers the object that waits for the response. */
    final void send(W who, Q request) {
        waiting.set(who);
        send(request);
        if (broken) {
            // The stream broke before the registration.
            fail(ended());
        }
    }

    final void send(Q request) {
        Objects.requireNonNull(requests, "not open").onNext(request);
    }

    /** The object that waits for the next response, if any. */
    final @Nullable W waiting() {
        return waiting.get();
    }

    /** Returns and unregisters the waiting object. */
    final @Nullable W answered() {
        return waiting.getAndSet(null);
    }

    @Override
    public final void onError(Throwable failure) {
        broken = true;
        fail(failure);
    }

    @Override
    public final void onCompleted() {
        onError(ended());
    }

    private void fail(Throwable failure) {
        W who = answered();
        if (who != null) {
            failed(who, failure);
        }
    }

    /** Closes the stream without further notifications. */
    final void close() {
        if (!broken) {
            waiting.set(null);
            Objects.requireNonNull(requests, "not open").onCompleted();
        }
    }
}
