package io.metastore.client.grpc;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;

/** Completes a future with the first response to a call. */
record FirstResponse<A>(CompletableFuture<A> future) implements StreamObserver<A> {
    @Override
    public void onNext(A response) {
        future.complete(response);
    }

    @Override
    public void onError(Throwable failure) {
        future.completeExceptionally(Responses.failure(failure));
    }

    @Override
    public void onCompleted() {
        onError(Status.UNAVAILABLE.withDescription("the call ended early").asException());
    }
}
