package io.metastore.node.maintenance;

import io.metastore.mvcc.Compactor;
import io.metastore.mvcc.MvccStore;
import io.metastore.node.runtime.TaskScheduler;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Removes compacted versions in the background, in small steps with pauses in between, so that no
 * write waits longer than a step takes. Steps run on the given thread. A configured step that would
 * hold the engine for too long is done in pieces, with shorter pauses.
 */
final class CompactionRunner {
    /** Removing this many versions takes less than a millisecond. */
    static final int PIECE_ROWS_MAX = 100;

    /** Leaves most of a core to requests, and still removes more than 10,000 versions a second. */
    static final long PIECE_PAUSE_MILLIS = 4;

    /** While a client or the next compaction waits. */
    static final long HURRIED_PAUSE_MILLIS = 1;

    private record Waiter(long revision, CompletableFuture<Void> answer) {}

    private final Compactor compactor;
    private final TaskScheduler thread;
    private final long pauseMillis;
    private final Consumer<Throwable> failed;
    private final int piecesPerStep;
    private long pieces;

    private final Object lock = new Object();
    private final PriorityQueue<Waiter> waiters =
            new PriorityQueue<>(Comparator.comparingLong(Waiter::revision));
    private boolean running;

    /** Whether {@link #wake} was called after the current step had begun. */
    private boolean again;

    /**
     * @param failed called when a step fails, which means that the state cannot be trusted
     */
    CompactionRunner(
            MvccStore store,
            CompactionSettings settings,
            TaskScheduler thread,
            Consumer<Throwable> failed) {
        this.piecesPerStep = (settings.rowsPerStep() - 1) / PIECE_ROWS_MAX + 1;
        this.compactor = new Compactor(store, settings.rowsPerStep() / piecesPerStep);
        this.thread = thread;
        this.pauseMillis = settings.pauseMillis();
        this.failed = failed;
    }

    /** Begins to work if there is something to remove. Any thread. */
    void wake() {
        synchronized (lock) {
            if (running) {
                again = true;
                return;
            }
            running = true;
        }
        thread.execute(this::step);
    }

    /** Whether versions are being removed. Any thread. */
    boolean isRunning() {
        synchronized (lock) {
            return running;
        }
    }

    /** Versions removed since the process started. Any thread. */
    long removedVersions() {
        return compactor.removedVersions();
    }

    /** Completes when this member has removed the versions up to a compacted revision. */
    CompletionStage<Void> removed(long revision) {
        Waiter waiter = new Waiter(revision, new CompletableFuture<>());
        synchronized (lock) {
            waiters.add(waiter);
        }
        wake();
        return waiter.answer();
    }

    private void step() {
        long removedBefore = compactor.removedVersions();
        boolean more;
        try {
            more = compactor.step();
        } catch (CancellationException e) {
            // The node is closing. The next start continues.
            return;
        } catch (RuntimeException e) {
            failed.accept(e);
            return;
        }
        answerWaiters();
        if (more) {
            thread.after(nextPauseMillis(compactor.removedVersions() > removedBefore), this::step);
            return;
        }
        pieces = 0;
        synchronized (lock) {
            running = again;
            again = false;
            if (!running) {
                return;
            }
        }
        thread.execute(this::step);
    }

    private long nextPauseMillis(boolean removed) {
        if (++pieces % piecesPerStep == 0) {
            return pauseMillis;
        }
        if (!removed) {
            return 0;
        }
        synchronized (lock) {
            boolean hurried = again || !waiters.isEmpty();
            return Math.min(pauseMillis, hurried ? HURRIED_PAUSE_MILLIS : PIECE_PAUSE_MILLIS);
        }
    }

    private void answerWaiters() {
        long finished = compactor.finishedRevision();
        while (true) {
            Waiter waiter;
            synchronized (lock) {
                if (waiters.isEmpty() || waiters.peek().revision() > finished) {
                    return;
                }
                waiter = waiters.remove();
            }
            waiter.answer().complete(null);
        }
    }
}
