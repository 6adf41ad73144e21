package io.metastore.node.maintenance;

import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.api.etcdserverpb.SnapshotRequest;
import io.metastore.auth.PermissionCheck;
import io.metastore.engine.Engine;
import io.metastore.node.access.Caller;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Sends backups of the state as this member has applied it, whether it leads or not. Each backup
 * has its own engine snapshot and thread; writes continue in the meantime. Any thread.
 */
public final class BackupService {
    private final Engine engine;
    private final Executor threads;
    private final LongConsumer sentNanos;
    private final LongSupplier nanoTime;
    private final Semaphore free;
    private final AtomicLong sent = new AtomicLong();

    /**
     * @param backupsMax backups that may be sent at the same time
     * @param threads one for each of them
     * @param sentNanos receives the duration of each completed backup
     */
    public BackupService(
            Engine engine,
            int backupsMax,
            Executor threads,
            LongConsumer sentNanos,
            LongSupplier nanoTime) {
        this.engine = engine;
        this.free = new Semaphore(backupsMax);
        this.threads = threads;
        this.sentNanos = sentNanos;
        this.nanoTime = nanoTime;
    }

    /**
     * Begins a backup.
     *
     * @param available run on the caller's executor whenever there may be a message to poll
     * @return fails with TOO_MANY_REQUESTS if too many are being sent
     */
    public CompletionStage<BackupStream> open(
            SnapshotRequest request, Caller caller, Runnable available) {
        return caller.changing(
                request,
                PermissionCheck::root,
                () -> CompletableFuture.completedFuture(open(caller, available)));
    }

    /** The backups that were sent to their end since the process started. */
    long sent() {
        return sent.get();
    }

    private BackupStream open(Caller caller, Runnable available) {
        if (!free.tryAcquire()) {
            throw new EtcdException(EtcdError.TOO_MANY_REQUESTS);
        }
        BackupStream stream = new BackupStream(caller, available);
        try {
            threads.execute(() -> send(stream));
        } catch (RejectedExecutionException e) {
            throw new EtcdException(EtcdError.STOPPED);
        }
        return stream;
    }

    private void send(BackupStream stream) {
        long startNanos = nanoTime.getAsLong();
        try {
            if (stream.send(engine)) {
                sent.incrementAndGet();
                sentNanos.accept(nanoTime.getAsLong() - startNanos);
            }
        } finally {
            free.release();
        }
    }
}
