package io.metastore.grpc;

import io.grpc.Status;
import io.grpc.Status.Code;
import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.node.access.Caller;
import io.metastore.node.runtime.Failures;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/**
 * Errors of the services for locks and elections. In etcd, they pass through a client inside of the
 * server, which keeps their texts but loses their codes. Only {@code UNAVAILABLE} and the code of a
 * learner are kept here, so that clients try another member.
 */
final class TextErrors {
    private TextErrors() {}

    /** An operation whose errors have no code. */
    static <Q, A> BiFunction<Q, Caller, CompletionStage<A>> of(
            BiFunction<Q, Caller, CompletionStage<A>> operation) {
        return (request, caller) -> of(operation.apply(request, caller));
    }

    static <A> CompletionStage<A> of(CompletionStage<A> answer) {
        return answer.exceptionally(
                failure -> {
                    throw Failures.cause(failure) instanceof EtcdException e
                            ? of(e)
                            : new CompletionException(Failures.cause(failure));
                });
    }

    static RuntimeException of(EtcdException failure) {
        return failure.error().code() == Code.UNAVAILABLE
                        || failure.error() == EtcdError.NOT_SUPPORTED_FOR_LEARNER
                ? failure
                : Status.UNKNOWN.withDescription(failure.getMessage()).asRuntimeException();
    }
}
