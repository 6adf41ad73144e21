package io.metastore.node.replication;

import com.google.protobuf.Message;
import io.metastore.api.EtcdError;
import io.metastore.apply.AllowanceCheck;
import io.metastore.apply.EntryEncoder;
import io.metastore.apply.Outcome;
import io.metastore.log.LimitWarning;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.node.runtime.StandbyException;
import io.metastore.tracing.Phase;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** A command whose client waits for the response on the given executor. */
final class PendingCommand {
    private final String client;
    private final byte[] encoded;
    private final boolean clientWrite;
    private final Executor executor;
    private final long startNanos;
    private final AnswerRoom room;
    private final CompletableFuture<Message> answer = new CompletableFuture<>();

    /** Its puts that keep a value, which may be large. Set before the command is queued. */
    int keptValues;

    /** {@link ApplyProgress#excusedNanos} at its arrival. Set before the command is queued. */
    long excusedNanos;

    /** Null unless the request is traced. */
    private @Nullable CommandPhases phases;

    /**
     * @param client its IP address, or empty for the member itself
     */
    PendingCommand(
            String client,
            byte[] encoded,
            boolean clientWrite,
            Executor executor,
            long startNanos,
            AnswerRoom room) {
        this.client = client;
        this.encoded = encoded;
        this.clientWrite = clientWrite;
        this.executor = executor;
        this.startNanos = startNanos;
        this.room = room;
    }

    String client() {
        return client;
    }

    byte[] encoded() {
        return encoded;
    }

    /** See {@link io.metastore.apply.ClientWrites}. */
    boolean isClientWrite() {
        return clientWrite;
    }

    int sizeBytes() {
        return EntryEncoder.sizeOf(encoded);
    }

    Executor executor() {
        return executor;
    }

    long startNanos() {
        return startNanos;
    }

    /** Whether the command arrived before a time of the clock that leaves out excused time. */
    boolean isOlderThan(long nanos) {
        return startNanos - excusedNanos - nanos < 0;
    }

    /** Limits the size of the response. */
    AnswerRoom room() {
        return room;
    }

    /** Must be called before the command is queued. */
    void traceWith(CommandPhases traced) {
        phases = traced;
    }

    void enter(Phase phase) {
        if (phases != null) {
            phases.enter(phase);
        }
    }

    void applied() {
        if (phases != null) {
            phases.applied();
        }
    }

    private void reportPhases() {
        if (phases != null) {
            phases.report();
        }
    }

    /** Completes on the executor, with the response or an {@code EtcdException}. */
    CompletionStage<Message> answer() {
        return answer;
    }

    /** Passes on the outcome of the applied command. Runs on the executor. */
    void complete(Outcome outcome) {
        reportPhases();
        if (outcome instanceof Outcome.Answered answered) {
            answer.complete(answered.response());
        } else if (outcome instanceof Outcome.TooLarge) {
            LimitWarning.RESPONSE_IN_MEMORY.reached();
            answer.completeExceptionally(EtcdError.ANSWER_TOO_LARGE.exception());
        } else if (outcome instanceof Outcome.Refused refused) {
            if (refused.error() == EtcdError.WRITE_TOO_LARGE) {
                LimitWarning.WRITE_SIZE.reached();
            }
            answer.completeExceptionally(refused.error().exception());
        } else if (outcome instanceof Outcome.OverAllowance over) {
            answer.completeExceptionally(new AllowanceCheck.Exceeded(over.costBytes()));
        } else if (outcome instanceof Outcome.NotPrimary standby) {
            answer.completeExceptionally(new StandbyException(standby.primary()));
        }
    }

    /** Ends the command with an error. Any thread. */
    void fail(EtcdError error) {
        try {
            executor.execute(
                    () -> {
                        reportPhases();
                        answer.completeExceptionally(error.exception());
                    });
        } catch (RejectedExecutionException e) {
            // The event loop has ended, and the connection of this client with it.
        }
    }
}
