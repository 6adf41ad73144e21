package io.metastore.node.runtime;

import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The failures of stages. */
public final class Failures {
    private Failures() {}

    /**
     * Begins an operation. If it throws, the stage fails instead, so that callers find every error
     * in the stage. All services of the node keep this promise.
     */
    public static <T> CompletionStage<T> inStage(Supplier<CompletionStage<T>> operation) {
        try {
            return operation.get();
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Whether a stage has failed with this error. */
    public static boolean is(Throwable failure, EtcdError error) {
        return cause(failure) instanceof EtcdException known && known.error() == error;
    }

    /** The exception that a stage failed with, without the wrapper that dependent stages add. */
    public static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null
                ? failure.getCause()
                : failure;
    }
}
