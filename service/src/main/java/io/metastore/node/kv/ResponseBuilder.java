package io.metastore.node.kv;

import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.log.LimitWarning;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.node.limits.MessageMemory;
import io.metastore.node.runtime.Failures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Builds responses within the limits of {@link MessageMemory}. A response that finds too little
 * memory is dropped, waits until there is twice as much as it had, and is built again. Any thread.
 */
public final class ResponseBuilder {
    private final MessageMemory memory;
    private final Executor workers;

    public ResponseBuilder(MessageMemory memory, Executor workers) {
        this.memory = memory;
        this.workers = workers;
    }

    MessageMemory memory() {
        return memory;
    }

    ResponseRoom emptyRoom() {
        return ResponseRoom.of(memory, memory.open());
    }

    /** Whether large responses have to wait, or will soon. */
    boolean isMemoryShort() {
        return memory.isShort();
    }

    /** Whether a response of this size can only be built when there is memory. */
    boolean needsMemory(long bytes) {
        return bytes * ResponseRoom.COPIES > ResponseRoom.FREE_BYTES;
    }

    /** Builds a small response on the caller's thread; null if there is no memory now. */
    <T> @Nullable T build(Function<AnswerRoom, T> answer) {
        try (ResponseRoom room = emptyRoom()) {
            return answer.apply(room);
        } catch (EtcdException e) {
            if (e.error() != EtcdError.TOO_MANY_REQUESTS) {
                throw e;
            }
            return null;
        }
    }

    /** Builds a response on a worker; completes on the executor. */
    public <T> CompletionStage<T> buildLarge(Function<AnswerRoom, T> answer, Executor executor) {
        return released(buildHeld(answer), executor);
    }

    /**
     * Like {@link #buildLarge(Function, Executor)}, but waits for the memory before it begins.
     *
     * @param bytes the expected size of the response; 0 if it is not known
     */
    <T> CompletionStage<T> buildLarge(
            Function<AnswerRoom, T> answer, long bytes, Executor executor) {
        return needsMemory(bytes)
                ? released(admitted(answer, bytes * ResponseRoom.COPIES), executor)
                : buildLarge(answer, executor);
    }

    private static <T> CompletionStage<T> released(
            CompletionStage<Built<T>> response, Executor executor) {
        // Unlike thenApplyAsync, this also moves a failure to the executor.
        return response.whenCompleteAsync(
                        (built, failure) -> {
                            // From here on, the transport counts it.
                            if (failure == null) {
                                built.room().close();
                            } else if (Failures.is(failure, EtcdError.ANSWER_TOO_LARGE)) {
                                LimitWarning.RESPONSE_IN_MEMORY.reached();
                            }
                        },
                        executor)
                .thenApply(Built::answer);
    }

    /**
     * Like {@link #buildLarge}, but the caller keeps the reservation and closes it. Completes on
     * any thread.
     */
    <T> CompletionStage<Built<T>> buildHeld(Function<AnswerRoom, T> answer) {
        return attempt(answer, emptyRoom());
    }

    /** A response and its reservation. */
    record Built<T>(T answer, ResponseRoom room) {}

    private <T> CompletionStage<Built<T>> attempt(
            Function<AnswerRoom, T> answer, ResponseRoom room) {
        CompletableFuture<Built<T>> building;
        try {
            building =
                    CompletableFuture.supplyAsync(
                            () -> new Built<>(answer.apply(room), room), workers);
        } catch (RuntimeException rejected) {
            room.close();
            return CompletableFuture.failedFuture(rejected);
        }
        return building.handle(
                        (built, failure) -> {
                            if (failure == null) {
                                return CompletableFuture.completedFuture(built);
                            }
                            room.close();
                            return isNoRoom(failure)
                                    ? admitted(answer, 2 * room.takenBytes())
                                    : CompletableFuture.<Built<T>>failedFuture(failure);
                        })
                .thenCompose(stage -> stage);
    }

    /** Builds the response as soon as there is this much memory for it. */
    private <T> CompletionStage<Built<T>> admitted(Function<AnswerRoom, T> answer, long bytes) {
        return memory.await(bytes)
                .thenCompose(held -> attempt(answer, ResponseRoom.of(memory, held)));
    }

    private static boolean isNoRoom(Throwable failure) {
        return Failures.is(failure, EtcdError.TOO_MANY_REQUESTS);
    }
}
