package io.metastore.watch;

import io.metastore.mvcc.AnswerRoom;
import io.metastore.watch.PageReads.Held;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides in which order the reads of history of one hub run, and passes them on one at a time.
 *
 * <p>In a single queue, a watcher that has missed three revisions would wait for a page of each of
 * the hundreds that have missed a million. So reads wait in lanes, by the order of magnitude of
 * their lag, and the lanes take turns. Any thread; its lock is held only to change the lanes.
 */
final class ReadQueue {
    /** The lane of {@link HistorySearch}. */
    static final int SEARCH_LANE = -1;

    /** The lane of the pieces of {@link LargeRevision}s. */
    static final int LARGE_LANE = -2;

    private final PageReads reads;
    private final NavigableMap<Integer, Queue<Runnable>> lanes = new TreeMap<>();
    private int lastLane;

    /** Whether a read has been passed on and has not run yet. */
    private boolean busy;

    /**
     * Whether a thread is in the loop of {@link #passOn}, which reads that fail at once would enter
     * again.
     */
    private boolean passing;

    ReadQueue(PageReads reads) {
        this.reads = reads;
    }

    /** The lane of a watcher that is so many revisions behind. */
    static int lane(long lagRevisions) {
        return (int) Math.log10((double) Math.max(1, lagRevisions));
    }

    /** Like {@link PageReads#run}, but every failure is in the stage. */
    <T> CompletionStage<Held<T>> run(int lane, Function<AnswerRoom, T> read) {
        var turn = new Turn<>(read);
        enqueue(lane, () -> turn.begin(reads::run));
        return turn.result;
    }

    /** Like {@link PageReads#runEarly}, but every failure is in the stage. */
    <T> CompletionStage<Held<T>> runEarly(int lane, long bytes, Function<AnswerRoom, T> read) {
        var turn = new Turn<>(read);
        enqueue(lane, () -> turn.begin(work -> reads.runEarly(bytes, work)));
        return turn.result;
    }

    private void enqueue(int lane, Runnable begin) {
        synchronized (this) {
            lanes.computeIfAbsent(lane, first -> new ArrayDeque<>()).add(begin);
        }
        passOn();
    }

    private void passOn() {
        synchronized (this) {
            if (passing) {
                return;
            }
            passing = true;
        }
        for (Runnable begin = next(); begin != null; begin = next()) {
            begin.run();
        }
    }

    private synchronized @Nullable Runnable next() {
        if (busy || lanes.isEmpty()) {
            passing = false;
            return null;
        }
        Map.Entry<Integer, Queue<Runnable>> following = lanes.higherEntry(lastLane);
        Map.Entry<Integer, Queue<Runnable>> lane =
                following == null ? lanes.firstEntry() : following;
        lastLane = lane.getKey();
        if (lane.getValue().size() == 1) {
            lanes.remove(lastLane);
        }
        busy = true;
        return lane.getValue().remove();
    }

    /**
     * A turn ends with the first attempt, so that a read that then waits for memory holds up no
     * other.
     */
    private final class Turn<T> {
        private final Function<AnswerRoom, T> read;
        private final CompletableFuture<Held<T>> result = new CompletableFuture<>();
        private final AtomicBoolean ended = new AtomicBoolean();

        Turn(Function<AnswerRoom, T> read) {
            this.read = read;
        }

        void begin(Function<Function<AnswerRoom, T>, CompletionStage<Held<T>>> runner) {
            try {
                runner.apply(this::attempt).whenComplete(this::complete);
            } catch (RuntimeException rejected) {
                complete(null, rejected);
            }
        }

        private T attempt(AnswerRoom room) {
            try {
                return read.apply(room);
            } finally {
                end();
            }
        }

        private void complete(@Nullable Held<T> page, @Nullable Throwable failure) {
            end();
            if (failure == null) {
                result.complete(page);
            } else {
                result.completeExceptionally(failure);
            }
        }

        private void end() {
            if (ended.compareAndSet(false, true)) {
                synchronized (ReadQueue.this) {
                    busy = false;
                }
                passOn();
            }
        }
    }
}
