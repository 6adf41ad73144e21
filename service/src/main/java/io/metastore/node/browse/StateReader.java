package io.metastore.node.browse;

import io.metastore.api.EtcdError;
import io.metastore.log.LimitWarning;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.MvccStore;
import io.metastore.mvcc.ReadTxn;
import io.metastore.node.access.Caller;
import io.metastore.node.access.RequestKind;
import io.metastore.node.kv.ResponseBuilder;
import io.metastore.node.replication.LinearizableReads;
import io.metastore.node.runtime.CorruptionGuard;
import io.metastore.node.runtime.Failures;
import io.metastore.node.traffic.Activity;
import io.metastore.node.traffic.Target;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the applied state on the threads for browsing. Any thread. */
public final class StateReader {
    private final MvccStore store;
    private final LinearizableReads reads;
    private final ResponseBuilder answers;
    private final CorruptionGuard guard;
    private final LongAdder rejected = new LongAdder();

    /**
     * @param answers runs on the threads for browsing
     */
    public StateReader(
            MvccStore store,
            LinearizableReads reads,
            ResponseBuilder answers,
            CorruptionGuard guard) {
        this.store = store;
        this.reads = reads;
        this.answers = answers;
        this.guard = guard;
    }

    /**
     * Runs {@code work} on one state and completes on the caller's executor with its result.
     * TOO_MANY_REQUESTS means that too many others wait.
     *
     * @param serializable whether the data of this member suffices, although it may be behind
     */
    public <T> CompletionStage<T> read(
            boolean serializable, Caller caller, BiFunction<ReadTxn, AnswerRoom, T> work) {
        return Failures.inStage(() -> ready(serializable, caller))
                .thenCompose(
                        point -> answers.buildLarge(room -> read(work, room), caller.executor()))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(shown(failure)));
    }

    /**
     * The same for a request that its caller does not count and pace by itself, because it is no
     * message.
     *
     * @param target the keys that it is about; null for none
     */
    public <T> CompletionStage<T> read(
            @Nullable Target target,
            boolean serializable,
            Caller caller,
            BiFunction<ReadTxn, AnswerRoom, T> work) {
        boolean measured = caller.isMeasured();
        if (measured) {
            caller.count(Activity.ofRead(target));
        }
        return caller.pacedRead(
                charge ->
                        read(
                                serializable,
                                caller,
                                (txn, room) -> {
                                    var shown = new ShownBytes(room);
                                    T result = work.apply(txn, shown);
                                    charge.accept(shown.bytes);
                                    if (measured) {
                                        caller.count(Activity.ofResult(target, shown.bytes));
                                    }
                                    return result;
                                }));
    }

    /** Tells the size of a result from the memory that its parts reserve. */
    private static final class ShownBytes implements AnswerRoom {
        private final AnswerRoom room;
        private long bytes;

        ShownBytes(AnswerRoom room) {
            this.room = room;
        }

        @Override
        public void take(long reserved) {
            room.take(reserved);
            bytes += Math.max(0, reserved - VERSION_BYTES);
        }
    }

    private CompletionStage<Void> ready(boolean serializable, Caller caller) {
        RequestKind kind = RequestKind.ofRead(serializable);
        caller.admit(kind);
        // The wait may apply an alarm that names this member.
        return serializable
                ? CompletableFuture.completedFuture(null)
                : reads.linearizable(caller.executor(), caller.trace())
                        .thenRun(() -> caller.admit(kind));
    }

    private <T> T read(BiFunction<ReadTxn, AnswerRoom, T> work, AnswerRoom room) {
        try (ReadTxn txn = store.read()) {
            return guard.read(() -> work.apply(txn, room));
        }
    }

    /** For a read of a few rows, on the caller's thread. */
    <T> T readNow(Function<ReadTxn, T> work) {
        return read((txn, room) -> work.apply(txn), AnswerRoom.UNBOUNDED);
    }

    /** Reads that were rejected because too many others were waiting. */
    long rejected() {
        return rejected.sum();
    }

    private Throwable shown(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        if (cause instanceof RejectedExecutionException) {
            rejected.increment();
            LimitWarning.WAITING_SEARCHES.reached();
            return EtcdError.TOO_MANY_REQUESTS.exception();
        }
        return cause;
    }
}
