package io.metastore.raft.jraft;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * This member's applied index, and the callers that wait for it to reach a value. The apply thread
 * advances it; any thread may read it.
 */
final class AppliedIndex {
    private record Waiter(long index, CompletableFuture<Long> answer) {}

    private volatile long index;
    private volatile long lastEntry;

    /**
     * Usually one at most, except while the member catches up. The answer to a request for a read
     * index may arrive after the request was given up, and must not replace the caller that waits
     * for the next answer.
     */
    private final Queue<Waiter> waiters = new ConcurrentLinkedQueue<>();

    /** Index of the last entry or snapshot given to the state machine. */
    long get() {
        return index;
    }

    /**
     * Index of the last entry given to the state machine; 0 when there was none since the start or
     * the last snapshot, which may contain more than the entries before it. Every member that
     * applies the whole log is given this entry. The last index in a snapshot does not have that
     * property: it may belong to an entry of the library's own, which no state machine sees.
     */
    long lastEntry() {
        return lastEntry;
    }

    /** Records that all entries up to this one have been applied. */
    void entriesApplied(long last) {
        lastEntry = last;
        advanceTo(last);
    }

    /** Records that a snapshot has replaced the state. */
    void snapshotLoaded(long lastIncluded) {
        lastEntry = 0;
        advanceTo(lastIncluded);
    }

    /**
     * Completes with {@code awaited} once that index has been applied, either at once or on the
     * apply thread.
     */
    CompletionStage<Long> await(long awaited) {
        if (index >= awaited) {
            return CompletableFuture.completedStage(awaited);
        }
        var mine = new Waiter(awaited, new CompletableFuture<>());
        waiters.add(mine);
        // The index may have advanced after the check above and before the waiter was visible.
        wake();
        return mine.answer().minimalCompletionStage();
    }

    private void advanceTo(long applied) {
        index = applied;
        wake();
    }

    private void wake() {
        waiters.removeIf(
                waiter -> index >= waiter.index() && waiter.answer().complete(waiter.index()));
    }
}
