package io.metastore.node.limits;

import com.google.common.math.LongMath;
import io.metastore.api.EtcdError;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.apply.SpaceVersion;
import io.metastore.jdk.Background;
import io.metastore.node.alarms.Alarms;
import io.metastore.node.replication.LinearizableReads;
import io.metastore.node.runtime.Failures;
import io.metastore.node.runtime.TaskScheduler;
import io.metastore.node.state.Stores;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the stored bytes of a tenant or of the cluster. Any thread.
 *
 * <p>The alarm NOSPACE stops the writes at all members until a person clears it, so it must not
 * come from a size that is outdated or about to fall. A write that does not fit therefore waits for
 * a <em>review</em>:
 *
 * <ol>
 *   <li>This member catches up with the log, and measures again. Writes that fit now go on.
 *   <li>If a compaction is still removing versions, or the copy of a restore can be removed, the
 *       others wait for the next review. At their timeout, they fail without an alarm.
 *   <li>Otherwise the store is full. The alarm is proposed with the {@link SpaceVersion} of step 1,
 *       so a compaction that overtakes it cancels it. The writes fail after that, so their clients
 *       find the alarm, unless the log has not taken it.
 * </ol>
 */
public final class Quota {
    static final long REVIEW_PAUSE_MILLIS = 20;

    private static final int HEADROOM_FRACTION = 8;
    private static final long HEADROOM_BYTES_MIN = 16 << 20;

    /** What a quota counts. */
    interface Space {
        /** Negative for no limit. */
        long limitBytes();

        /** Measures now, which may be slow. */
        long usedBytes();

        /** Quick enough for each write. It may lag behind, except after {@link #refresh}. */
        boolean isAtMost(long bytes);

        /** Drops the cached sizes. */
        void refresh();

        /** Speeds up the compactions that have not finished. Returns whether there are any. */
        boolean hurryCompactions();

        /** Begins to remove data that no client needs. Returns whether there is any. */
        boolean removeSpareData();
    }

    private record Waiting(long costBytes, long deadlineNanos, CompletableFuture<Void> room) {}

    private final Space space;
    private final Stores stores;
    private final Alarms alarms;
    private final LinearizableReads reads;
    private final TaskScheduler timer;
    private final long timeoutMillis;
    private final AtomicBoolean enforcing = new AtomicBoolean();

    /** The writes for the next review. Guarded by this object, like the field below. */
    private List<Waiting> waiting = new ArrayList<>();

    private boolean reviewing;

    Quota(
            Space space,
            Stores stores,
            Alarms alarms,
            LinearizableReads reads,
            TaskScheduler timer,
            long timeoutMillis) {
        this.space = space;
        this.stores = stores;
        this.alarms = alarms;
        this.reads = reads;
        this.timer = timer;
        this.timeoutMillis = timeoutMillis;
    }

    /**
     * How far a standby may exceed its quota. It learns of a compaction up to a quarter of a second
     * after the writes for which that has made room at its primary.
     */
    static long headroomBytes(long limitBytes) {
        return Math.min(limitBytes, Math.max(HEADROOM_BYTES_MIN, limitBytes / HEADROOM_FRACTION));
    }

    /** Negative if there is no limit. */
    public long limitBytes() {
        return space.limitBytes();
    }

    /** What writes may still add; at least 0. May be slow. */
    long roomBytes() {
        long limit = limitBytes();
        return limit < 0 ? Long.MAX_VALUE / 2 : Math.max(0, limit - space.usedBytes());
    }

    /**
     * Waits until a write fits.
     *
     * @param costBytes what it may add; with 0, the store must only be within its quota
     * @return is complete on return if it fits now. Otherwise it completes on the executor, and may
     *     fail with NO_SPACE
     */
    CompletionStage<Void> admit(long costBytes, Executor executor) {
        if (fits(costBytes)) {
            return CompletableFuture.completedFuture(null);
        }
        if (alarms.isNoSpaceRaisedHere()) {
            return CompletableFuture.failedFuture(EtcdError.NO_SPACE.exception());
        }
        long deadlineNanos = timer.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        var write = new Waiting(costBytes, deadlineNanos, new CompletableFuture<>());
        if (enqueue(write)) {
            timer.execute(this::beginReview);
        }
        return write.room().whenCompleteAsync((fits, failure) -> {}, executor);
    }

    /**
     * Raises the alarm if the store exceeds the quota although this member admits nothing. Members
     * with a higher quota can cause that. It waits for compactions like a write, but not longer if
     * the store has meanwhile grown far beyond the quota.
     */
    void enforce() {
        if (fits(0) || !enforcing.compareAndSet(false, true)) {
            return;
        }
        long ceiling = Math.max(space.usedBytes(), withHeadroom(limitBytes()));
        admit(0, timer)
                .exceptionallyCompose(
                        failure ->
                                Failures.is(failure, EtcdError.NO_SPACE)
                                                && space.usedBytes() > ceiling
                                        ? alarms.raiseNoSpace(0)
                                        : CompletableFuture.failedFuture(failure))
                .whenComplete((done, failure) -> enforcing.set(false))
                .whenComplete(Background::reportError);
    }

    private boolean fits(long costBytes) {
        long limit = limitBytes();
        if (limit < 0) {
            return true;
        }
        if (stores.standby().committed().getMode() == Mode.STANDBY) {
            limit = withHeadroom(limit);
        }
        // As in etcd, a write that would just reach the quota does not fit.
        return space.isAtMost(costBytes == 0 ? limit : limit - costBytes - 1);
    }

    private static long withHeadroom(long limit) {
        return LongMath.saturatedAdd(limit, headroomBytes(limit));
    }

    /** Returns whether the caller must begin a review. */
    private synchronized boolean enqueue(Waiting write) {
        waiting.add(write);
        boolean first = !reviewing;
        reviewing = true;
        return first;
    }

    private synchronized List<Waiting> takeWaiting() {
        List<Waiting> taken = waiting;
        waiting = new ArrayList<>();
        reviewing = !taken.isEmpty();
        return taken;
    }

    private void beginReview() {
        List<Waiting> writes = takeWaiting();
        if (!writes.isEmpty()) {
            reads.linearizable(timer)
                    .thenCompose(caughtUp -> review(writes))
                    .whenComplete((done, failure) -> endReview(writes, failure))
                    .whenComplete(Background::reportError);
        }
    }

    /** Completes the writes that fit or are refused, and leaves those that wait on. */
    private CompletionStage<Void> review(List<Waiting> writes) {
        // In this order, a compaction that comes in between shows in at least one of the three.
        long version = spaceVersion();
        boolean compacting = space.hurryCompactions();
        space.refresh();

        boolean allFit = true;
        for (Waiting write : writes) {
            if (fits(write.costBytes())) {
                write.room().complete(null);
            } else {
                allFit = false;
            }
        }
        if (allFit || compacting || space.removeSpareData()) {
            return CompletableFuture.completedFuture(null);
        }
        return alarms.raiseNoSpace(version)
                .handle(
                        (applied, failure) -> {
                            if (failure != null || alarms.isNoSpaceRaisedHere()) {
                                throw EtcdError.NO_SPACE.exception();
                            }
                            return null;
                        });
    }

    private long spaceVersion() {
        return SpaceVersion.of(stores.storage().engine(), stores.state());
    }

    private void endReview(List<Waiting> writes, @Nullable Throwable failure) {
        long now = timer.nanoTime();
        for (Waiting write : writes) {
            if (failure != null) {
                write.room().completeExceptionally(Failures.cause(failure));
            } else if (now - write.deadlineNanos() >= 0) {
                write.room().completeExceptionally(EtcdError.NO_SPACE.exception());
            }
        }
        synchronized (this) {
            waiting.addAll(0, writes.stream().filter(write -> !write.room().isDone()).toList());
        }
        timer.after(REVIEW_PAUSE_MILLIS, this::beginReview);
    }
}
