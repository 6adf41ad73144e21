package io.metastore.node.limits;

import io.metastore.api.EtcdError;
import io.metastore.node.runtime.Failures;
import io.metastore.node.runtime.TaskScheduler;
import io.metastore.tracing.RequestTrace;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The time that the writes of one tenant and their events take at this member. It is measured, and
 * the next writes wait until it is paid for. Each write has a little for free, because {@code
 * writes-per-second} bounds that; the rest is {@code scan-percent} of one processor.
 *
 * <p>The time is known only afterwards. So no more writes are under way at once than are likely to
 * take its share of a round in which all others get 40 ms. By default, that is 10 ms. Any thread.
 */
final class WriteTimeLimiter {
    static final long FREE_NANOS = 200_000;
    static final long OTHERS_NANOS = 40_000_000;
    private static final long AHEAD_NANOS_MIN = 10_000_000;

    /** A member that stands still, or applies its log again, must not get writes refused. */
    private static final long DEBT_NANOS_MAX = 2_500_000_000L;

    /** Beyond this debt, the writes come from other members, and watchers must wait instead. */
    private static final long OVERDUE_NANOS = 500_000_000;

    private static final long LOOK_MILLIS_MAX = 100;

    private record Waiting(long expectedNanos, long sinceNanos, CompletableFuture<Long> turn) {}

    private final TokenBucket time;
    private final LongSupplier percent;
    private final long waitMillisMax;
    private final TaskScheduler timer;
    private final TenantCounts counts;
    private final Deque<Waiting> waiting = new ArrayDeque<>(1);
    private long usualNanos;
    private long aheadNanos;
    private long endedNanos;
    private boolean looking;

    /**
     * @param waitMillisMax the time that a write has to get through the log
     */
    WriteTimeLimiter(
            LongSupplier percent, long waitMillisMax, TaskScheduler timer, TenantCounts counts) {
        this.waitMillisMax = waitMillisMax;
        this.percent = percent;
        this.timer = timer;
        this.counts = counts;
        time = new TokenBucket(TenantThreads.BURST_SECONDS, timer::nanoTime);
        endedNanos = timer.nanoTime();
    }

    /** Charges what applying some commands and handing over their events has taken. */
    public void applied(long nanos, int commands) {
        synchronized (this) {
            long each = nanos / commands;
            usualNanos = Math.max(each, (3 * usualNanos + each) / 4);
        }
        charge(nanos - commands * FREE_NANOS);
    }

    /** Charges other work, such as sending events. */
    public void charge(long nanos) {
        if (nanos > 0) {
            time.take(nanos, percent.getAsLong() * TenantThreads.NANOS_PER_PERCENT);
            time.limitDebt(DEBT_NANOS_MAX);
        }
    }

    public boolean isOverdue() {
        return time.waitNanos() > OVERDUE_NANOS;
    }

    /** The debt was counted at a share that no longer holds. */
    public void forgive() {
        time.forgive();
    }

    /**
     * Runs a write at once, or on the executor when it is its turn.
     *
     * @param expectedNanos how long it may take, as far as the request shows that
     */
    <T> CompletionStage<T> run(
            long expectedNanos,
            Executor executor,
            RequestTrace trace,
            Supplier<CompletionStage<T>> write) {
        var turn = new CompletableFuture<Long>();
        long sinceNanos = timer.nanoTime();
        synchronized (this) {
            waiting.add(new Waiting(expectedNanos, sinceNanos, turn));
        }
        admit();
        Function<Long, CompletionStage<T>> start =
                nanos -> Failures.inStage(write).whenComplete((response, failure) -> ended(nanos));
        if (turn.isDone()) {
            return turn.thenCompose(start);
        }
        return turn.whenCompleteAsync(
                        (nanos, refusal) -> counts.delayed(trace, timer.nanoTime() - sinceNanos),
                        executor)
                .thenCompose(start);
    }

    private void ended(long nanos) {
        synchronized (this) {
            aheadNanos -= nanos;
            endedNanos = timer.nanoTime();
        }
        admit();
    }

    private void admit() {
        for (Runnable next = next(); next != null; next = next()) {
            next.run();
        }
    }

    /** What becomes of the first write that waits; null if it has to wait on. */
    private synchronized @Nullable Runnable next() {
        Waiting first = waiting.peek();
        if (first == null) {
            return null;
        }
        long debtMillis = TimeUnit.NANOSECONDS.toMillis(time.waitNanos());
        long nanos = Math.max(first.expectedNanos(), usualNanos);
        if (debtMillis == 0 && (aheadNanos == 0 || aheadNanos + nanos <= aheadNanosMax())) {
            waiting.remove();
            aheadNanos += nanos;
            return () -> first.turn().complete(nanos);
        }
        if (isLongAgo(first.sinceNanos())) {
            waiting.remove();
            return refusal(first, debtMillis == 0 && isLongAgo(endedNanos));
        }
        if (!looking) {
            looking = true;
            timer.after(
                    debtMillis == 0 ? LOOK_MILLIS_MAX : Math.min(debtMillis, LOOK_MILLIS_MAX),
                    this::look);
        }
        return null;
    }

    /**
     * @param stuck whether it is the log that has kept it waiting, and not the tenant
     */
    private Runnable refusal(Waiting write, boolean stuck) {
        if (!stuck) {
            counts.refused();
        }
        EtcdError error = stuck ? EtcdError.TIMEOUT : EtcdError.TENANT_TIME;
        return () -> write.turn().completeExceptionally(error.exception());
    }

    private long aheadNanosMax() {
        long share = percent.getAsLong();
        return share >= 100
                ? Long.MAX_VALUE
                : Math.max(AHEAD_NANOS_MIN, OTHERS_NANOS * share / (100 - share));
    }

    private boolean isLongAgo(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(timer.nanoTime() - nanos) >= waitMillisMax;
    }

    private void look() {
        synchronized (this) {
            looking = false;
        }
        admit();
    }
}
