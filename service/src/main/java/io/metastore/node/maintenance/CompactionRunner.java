package io.metastore.node.maintenance;

import io.metastore.api.EtcdException;
import io.metastore.mvcc.Compactor;
import io.metastore.mvcc.MvccStore;
import io.metastore.node.runtime.TaskScheduler;
import java.util.Comparator;
import java.util.List;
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
    /** A write waits for at most this many deletions. */
    static final int PIECE_ROWS_MAX = 100;

    /** Leaves most of a core to requests. */
    static final long PIECE_PAUSE_MILLIS = 4;

    /** While a client or the next compaction waits. */
    static final long HURRIED_PAUSE_MILLIS = 1;

    /** Beside writes, pauses grow up to this, as long as removing is twice as fast as writing. */
    static final long YIELDING_PAUSE_MILLIS_MAX = 50;

    /** The sum of such pauses in a compaction: half of the time between those of Kubernetes. */
    static final long YIELDED_MILLIS_MAX = 150_000;

    private record Waiter(long revision, CompletableFuture<Void> answer) {}

    private final MvccStore store;
    private final Compactor compactor;
    private final TaskScheduler thread;
    private final long pauseMillis;
    private final Consumer<Throwable> failed;
    private final int piecesPerStep;
    private long pieces;
    private long lastPauseMillis;
    private long revisionBeforePause;
    private long yieldedMillis;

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
        this.store = store;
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

    /** Shortens the pauses. Returns false if all space has been released already. Any thread. */
    boolean hurry() {
        if (compactor.hasWork()) {
            wake();
            return true;
        }
        return isRunning();
    }

    /** Versions removed since the process started. Any thread. */
    long removedVersions() {
        return compactor.removedVersions();
    }

    /** Completes when this member has removed the versions of all compactions so far. */
    CompletionStage<Void> finished() {
        return removed(store.compactRevision());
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
        long revision;
        try {
            more = compactor.step();
            revision = store.revision();
        } catch (CancellationException e) {
            // The node is closing. The next start continues.
            return;
        } catch (EtcdException gone) {
            // The tenant has been removed. Later waiters fail at their own step.
            failWaiters(gone);
            return;
        } catch (RuntimeException e) {
            failed.accept(e);
            return;
        }
        answerWaiters();
        if (more) {
            long written = pieces == 0 ? 0 : revision - revisionBeforePause;
            revisionBeforePause = revision;
            lastPauseMillis = nextPauseMillis(compactor.removedVersions() > removedBefore, written);
            thread.after(lastPauseMillis, this::step);
            return;
        }
        pieces = 0;
        yieldedMillis = 0;
        synchronized (lock) {
            running = again;
            again = false;
            if (!running) {
                return;
            }
        }
        thread.execute(this::step);
    }

    /**
     * @param written revisions since the piece before
     */
    private long nextPauseMillis(boolean removed, long written) {
        boolean endsStep = ++pieces % piecesPerStep == 0;
        if (!removed) {
            return endsStep ? pauseMillis : 0;
        }
        boolean hurried;
        synchronized (lock) {
            hurried = again || !waiters.isEmpty();
        }
        long betweenPieces = hurried ? HURRIED_PAUSE_MILLIS : PIECE_PAUSE_MILLIS;
        long least = endsStep ? pauseMillis : Math.min(pauseMillis, betweenPieces);
        if (hurried || written <= 0 || yieldedMillis >= YIELDED_MILLIS_MAX) {
            return least;
        }
        long yielding =
                Math.min(
                        YIELDING_PAUSE_MILLIS_MAX,
                        lastPauseMillis * compactor.stepRevisions() / (2 * written));
        yieldedMillis += yielding;
        return Math.max(least, yielding);
    }

    private void failWaiters(EtcdException failure) {
        List<Waiter> failing;
        synchronized (lock) {
            failing = List.copyOf(waiters);
            waiters.clear();
            running = false;
        }
        failing.forEach(waiter -> waiter.answer().completeExceptionally(failure));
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
