package io.metastore.node.access;

import com.google.protobuf.Message;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Holds the requests of a tenant to its limits. Any thread. */
public interface RateLimiter {
    /** For the tenant "default", which has only the limits of the member. */
    RateLimiter NONE =
            new RateLimiter() {
                @Override
                public <T> CompletionStage<T> run(
                        Message request,
                        RequestKind kind,
                        Caller caller,
                        Supplier<CompletionStage<T>> operation) {
                    return operation.get();
                }
            };

    /**
     * Runs a permitted operation at once, or later on the caller's executor.
     *
     * @throws io.metastore.api.EtcdException if it would have to wait too long. The stage may fail
     *     so, too
     */
    <T> CompletionStage<T> run(
            Message request,
            RequestKind kind,
            Caller caller,
            Supplier<CompletionStage<T>> operation);

    /** Other limits hold from now on. */
    default void limitsChanged() {}

    /** Counts the size of a result that is no message. */
    default void chargeRead(Caller caller, long bytes) {}

    /**
     * Goes on with a read that has begun, at once or later on the caller's executor. Never refuses.
     */
    default <T> CompletionStage<T> continueRead(Caller caller, Supplier<CompletionStage<T>> read) {
        return read.get();
    }
}
