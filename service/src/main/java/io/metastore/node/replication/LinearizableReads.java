package io.metastore.node.replication;

import io.metastore.api.EtcdError;
import io.metastore.log.LimitWarning;
import io.metastore.node.runtime.NodeStats;
import io.metastore.node.runtime.TaskScheduler;
import io.metastore.raft.Consensus;
import io.metastore.tracing.Phase;
import io.metastore.tracing.RequestTrace;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells reads when the applied state is up to date.
 *
 * <p>A leader without other members knows this immediately: it has applied everything that it has
 * acknowledged. Otherwise one read barrier serves all reads that were waiting when it began; reads
 * that arrive later wait for the next one. Any thread.
 */
public final class LinearizableReads {
    /** The longest delay before a failed barrier is retried. */
    static final long RETRY_MILLIS = 500;

    /** The shortest one. A leader that hands over is missing for only a few milliseconds. */
    static final long FIRST_RETRY_MILLIS = 10;

    /** Barriers that take longer are counted as slow. */
    private static final long SLOW_NANOS = RETRY_MILLIS * 1_000_000;

    private record WaitingRead(
            Executor executor, CompletableFuture<Void> answer, long startNanos) {}

    private final Consensus consensus;
    private final Leadership leadership;
    private final TaskScheduler timer;
    private final NodeStats stats;
    private final long timeoutNanos;
    private final IntSupplier waitingMax;

    private final Object lock = new Object();
    private List<WaitingRead> waiting = new ArrayList<>();
    private boolean inFlight;

    /** The reads of the barrier in progress. */
    private List<WaitingRead> asked = List.of();

    private volatile @Nullable RuntimeException refusal;

    /** Reads in {@link #waiting} and those of the barrier in progress. */
    private int unanswered;

    /**
     * @param waitingMax reads that may wait; further ones are rejected
     */
    public LinearizableReads(
            Consensus consensus,
            Leadership leadership,
            TaskScheduler timer,
            NodeStats stats,
            long timeoutMillis,
            IntSupplier waitingMax) {
        this.consensus = consensus;
        this.leadership = leadership;
        this.timer = timer;
        this.stats = stats;
        this.timeoutNanos = timeoutMillis * 1_000_000;
        this.waitingMax = waitingMax;
    }

    /**
     * Fails the reads that wait and those that come, because no barrier would end.
     *
     * @param reason null to let reads wait again
     */
    public void refuseWith(@Nullable RuntimeException reason) {
        List<WaitingRead> all = new ArrayList<>();
        synchronized (lock) {
            if (refusal == null) {
                all.addAll(asked);
                all.addAll(waiting);
            }
            refusal = reason;
        }
        if (reason != null) {
            // They count as unanswered until their barrier ends.
            Deliveries deliveries = new Deliveries();
            for (WaitingRead read : all) {
                deliveries.add(read.executor(), () -> read.answer().completeExceptionally(reason));
            }
            deliveries.flush();
        }
    }

    /**
     * Completes when the applied state contains every write that was acknowledged before this call.
     * If that is known already, the stage is complete on return; otherwise it completes on the
     * executor.
     */
    public CompletionStage<Void> linearizable(Executor executor) {
        if (refusal == null && leadership.isSelf() && consensus.answersAlone()) {
            return CompletableFuture.completedFuture(null);
        }
        WaitingRead read = new WaitingRead(executor, new CompletableFuture<>(), timer.nanoTime());
        synchronized (lock) {
            RuntimeException refused = refusal;
            if (refused != null) {
                return CompletableFuture.failedFuture(refused);
            }
            if (unanswered >= waitingMax.getAsInt()) {
                LimitWarning.WAITING_READS.reached();
                return CompletableFuture.failedFuture(EtcdError.TOO_MANY_REQUESTS.exception());
            }
            unanswered++;
            waiting.add(read);
            if (inFlight) {
                return read.answer();
            }
            inFlight = true;
        }
        // Reads that arrive in the same turn of the event loop share the barrier.
        Deliveries.atEndOfTurn(executor, () -> next(List.of()));
        return read.answer();
    }

    /** The same for the request of a client, whose trace shows the wait. */
    public CompletionStage<Void> linearizable(Executor executor, RequestTrace trace) {
        if (!trace.isOn()) {
            return linearizable(executor);
        }
        long startNanos = timer.nanoTime();
        return linearizable(executor)
                .whenComplete(
                        (point, failure) ->
                                trace.passed(Phase.READ_BARRIER, startNanos, timer.nanoTime()));
    }

    /**
     * The same while there is a leader and reads are not refused. Otherwise it completes at once,
     * for those who need an answer to find out what is wrong.
     */
    public CompletionStage<Void> latest(Executor executor) {
        return leadership.isKnown() && refusal == null
                ? linearizable(executor)
                : CompletableFuture.completedFuture(null);
    }

    private List<WaitingRead> takeWaiting() {
        List<WaitingRead> group = waiting;
        waiting = new ArrayList<>();
        return group;
    }

    private void ask(List<WaitingRead> group) {
        long startNanos = timer.nanoTime();
        consensus
                .readBarrier()
                .whenComplete(
                        (index, failure) -> {
                            if (timer.nanoTime() - startNanos > SLOW_NANOS) {
                                stats.barrierSlow();
                            }
                            if (failure == null) {
                                complete(group, null);
                                next(List.of());
                            } else {
                                failed(group);
                            }
                        });
    }

    /**
     * Fails the reads that have waited too long, and retries the others. Any barrier that begins
     * after a read serves it, whichever member leads by then.
     */
    private void failed(List<WaitingRead> group) {
        stats.barrierFailed();
        List<WaitingRead> again = new ArrayList<>();
        long now = timer.nanoTime();

        for (WaitingRead read : group) {
            if (now - read.startNanos() >= timeoutNanos) {
                complete(List.of(read), leadership.timeoutOf(read.startNanos()));
            } else {
                again.add(read);
            }
        }
        if (again.isEmpty()) {
            next(List.of());
        } else {
            long waitedMillis = (now - again.get(0).startNanos()) / 1_000_000;
            timer.after(
                    Math.min(RETRY_MILLIS, FIRST_RETRY_MILLIS + waitedMillis / 4),
                    () -> next(again));
        }
    }

    private void next(List<WaitingRead> again) {
        List<WaitingRead> group;
        synchronized (lock) {
            group = takeWaiting();
            group.addAll(0, again);
            inFlight = !group.isEmpty();
            asked = group;
        }
        if (!group.isEmpty()) {
            ask(group);
        }
    }

    private void complete(List<WaitingRead> group, @Nullable EtcdError error) {
        synchronized (lock) {
            unanswered -= group.size();
        }
        Deliveries deliveries = new Deliveries();
        for (WaitingRead read : group) {
            deliveries.add(
                    read.executor(),
                    () -> {
                        if (error == null) {
                            read.answer().complete(null);
                        } else {
                            read.answer().completeExceptionally(error.exception());
                        }
                    });
        }
        deliveries.flush();
    }
}
