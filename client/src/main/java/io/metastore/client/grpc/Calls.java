package io.metastore.client.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.metastore.client.kv.MetaStoreException;
import io.metastore.client.recipe.Failures;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Makes calls that have one response. After a failure, a call is repeated at the next member if it
 * certainly was not carried out, or if that does not matter. Any thread.
 */
final class Calls {
    private static final Executor LATER =
            CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS);

    private final Channel channel;
    private final Duration timeout;

    Calls(Channel channel, Duration timeout) {
        this.channel = channel;
        this.timeout = timeout;
    }

    /** The options of all calls. Without a deadline, a call waits until a member can be reached. */
    CallOptions options() {
        return CallOptions.DEFAULT.withWaitForReady();
    }

    /** Sends a request that does no harm if it is carried out twice. */
    <Q, A> CompletionStage<A> repeatable(MethodDescriptor<Q, A> method, Q request) {
        return attempt(method, request, true, deadline(timeout));
    }

    /** Sends a request that is carried out at most once. */
    <Q, A> CompletionStage<A> once(MethodDescriptor<Q, A> method, Q request) {
        return attempt(method, request, false, deadline(timeout));
    }

    private static Deadline deadline(Duration after) {
        return Deadline.after(after.toNanos(), TimeUnit.NANOSECONDS);
    }

    private <Q, A> CompletionStage<A> attempt(
            MethodDescriptor<Q, A> method, Q request, boolean repeatable, Deadline end) {
        // A member that hangs must not use up the time for another attempt.
        Deadline own = repeatable ? end.minimum(deadline(timeout.dividedBy(2))) : end;
        CompletableFuture<A> response = new CompletableFuture<>();
        ClientCalls.asyncUnaryCall(
                channel.newCall(method, options().withDeadline(own)),
                request,
                new FirstResponse<>(response));
        return response.minimalCompletionStage()
                .handle(
                        (answer, failure) -> {
                            if (failure == null) {
                                return CompletableFuture.completedFuture(answer);
                            }
                            Throwable cause = Failures.cause(failure);
                            return end.isExpired() || !mayRepeat(cause, repeatable)
                                    ? CompletableFuture.<A>failedFuture(cause)
                                    : CompletableFuture.supplyAsync(
                                                    () -> attempt(method, request, repeatable, end),
                                                    LATER)
                                            .thenCompose(stage -> stage);
                        })
                .thenCompose(stage -> stage);
    }

    private static boolean mayRepeat(Throwable cause, boolean repeatable) {
        return cause instanceof MetaStoreException failure
                && failure.isTemporary()
                && (repeatable || !failure.mayHaveHappened());
    }
}
