package io.metastore.node.maintenance;

import io.metastore.api.etcdserverpb.DefragmentRequest;
import io.metastore.api.etcdserverpb.DefragmentResponse;
import io.metastore.jdk.Background;
import io.metastore.mvcc.MvccStore;
import io.metastore.node.access.Caller;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Releases the engine's unused space, one run at a time, while reads and writes continue. Callers
 * that arrive during a run share one follow-up run, because the current one may already be past the
 * space they freed. Any thread.
 */
public final class Defragmentation {
    private final MvccStore store;
    private final Supplier<CompletionStage<Void>> compacted;
    private final Supplier<CompletionStage<Void>> recoverSpace;
    private final Executor thread;
    private final LongSupplier nanoTime;
    private final LongConsumer tookNanos;

    private final AtomicLong runs = new AtomicLong();
    private boolean running;
    private @Nullable CompletableFuture<Void> next;

    /**
     * @param compacted completes when old versions have been removed, which frees the space
     * @param recoverSpace drops the log and the snapshot, which still have the old data
     * @param thread runs it; occupied for as long as that takes
     * @param tookNanos called after each run, before its callers are answered
     */
    public Defragmentation(
            MvccStore store,
            Supplier<CompletionStage<Void>> compacted,
            Supplier<CompletionStage<Void>> recoverSpace,
            Executor thread,
            LongSupplier nanoTime,
            LongConsumer tookNanos) {
        this.store = store;
        this.compacted = compacted;
        this.recoverSpace = recoverSpace;
        this.thread = thread;
        this.nanoTime = nanoTime;
        this.tookNanos = tookNanos;
    }

    public synchronized boolean isRunning() {
        return running;
    }

    /** The runs that have succeeded since the process started. */
    long runs() {
        return runs.get();
    }

    /** Completes on the executor when the space is released. As in etcd, there is no header. */
    public CompletionStage<DefragmentResponse> defragment(
            DefragmentRequest request, Caller caller) {
        return caller.asRoot(
                request,
                () ->
                        run().thenCompose(done -> recoverSpace.get())
                                .thenApplyAsync(
                                        done -> DefragmentResponse.getDefaultInstance(),
                                        caller.executor()));
    }

    /** Completes when a run that began after this call has ended. */
    synchronized CompletionStage<Void> run() {
        CompletableFuture<Void> wanted = next;
        if (wanted == null) {
            wanted = new CompletableFuture<>();
            next = wanted;
            startNext();
        }
        return wanted;
    }

    private synchronized void startNext() {
        CompletableFuture<Void> answer = next;
        if (running || answer == null) {
            return;
        }
        next = null;
        running = true;
        // A compaction fails only in a tenant that is gone, and then this does, too.
        compacted.get().whenCompleteAsync((done, failure) -> defragment(answer), thread);
    }

    private void defragment(CompletableFuture<Void> answer) {
        long startNanos = nanoTime.getAsLong();
        try {
            store.defragment();
            runs.incrementAndGet();
            tookNanos.accept(nanoTime.getAsLong() - startNanos);
            ended();
            answer.complete(null);
        } catch (RuntimeException | Error e) {
            Background.reportError(e);
            ended();
            answer.completeExceptionally(e);
        }
        startNext();
    }

    private synchronized void ended() {
        running = false;
    }
}
