package io.metastore.node.lease;

import io.metastore.jdk.Background;
import io.metastore.node.replication.LinearizableReads;
import io.metastore.peer.LeaseClockResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * The keepalives of all tenants that wait for the log. If that takes long, one request asks the
 * leader whether its lease clock stands. They can then be answered with the time that their leases
 * have left (ADR 0098). Any thread adds, the timer ticks.
 */
public final class WaitingKeepAlives {
    /** Enough ticks for several attempts at a promise. */
    private static final int YOUNG_TICKS = 10;

    private record KeepAlive(Future<?> answer, LongConsumer promise) {}

    private final Supplier<CompletionStage<LeaseClockResponse>> leaderClock;
    private final LinearizableReads reads;
    private final Queue<KeepAlive> arrived = new ConcurrentLinkedQueue<>();

    /** Those that had no answer at the last tick. */
    private final List<KeepAlive> overdue = new ArrayList<>();

    private final AtomicLong ticks = new AtomicLong();
    private volatile boolean asking;

    public WaitingKeepAlives(
            Supplier<CompletionStage<LeaseClockResponse>> leaderClock, LinearizableReads reads) {
        this.reads = reads;
        this.leaderClock = leaderClock;
    }

    /**
     * Adds a keepalive until it has its answer.
     *
     * @param promise gets readings of the standing clock that were asked for after this call, each
     *     when the applied state is up to date
     * @return tells whether the keepalive has only just arrived
     */
    BooleanSupplier add(Future<?> answer, LongConsumer promise) {
        arrived.add(new KeepAlive(answer, promise));
        long added = ticks.get();
        return () -> ticks.get() - added < YOUNG_TICKS;
    }

    /** To be called several times a second. */
    public void tick() {
        ticks.incrementAndGet();
        overdue.removeIf(waiting -> waiting.answer().isDone());
        if (!overdue.isEmpty() && !asking) {
            ask(List.copyOf(overdue));
        }
        for (KeepAlive next = arrived.poll(); next != null; next = arrived.poll()) {
            if (!next.answer().isDone()) {
                overdue.add(next);
            }
        }
    }

    /** After a failure, the next tick asks again. */
    private void ask(List<KeepAlive> waiting) {
        asking = true;
        leaderClock
                .get()
                .thenCompose(this::afterRead)
                .whenComplete(
                        (clock, failure) -> {
                            asking = false;
                            if (failure == null && clock.hasStandingMillis()) {
                                waiting.forEach(
                                        each -> each.promise().accept(clock.getStandingMillis()));
                            }
                        })
                .whenComplete(Background::reportError);
    }

    private CompletionStage<LeaseClockResponse> afterRead(LeaseClockResponse clock) {
        return clock.hasStandingMillis()
                ? reads.linearizable(Runnable::run).thenApply(upToDate -> clock)
                : CompletableFuture.completedStage(clock);
    }
}
