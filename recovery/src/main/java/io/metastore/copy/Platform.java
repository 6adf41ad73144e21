package io.metastore.copy;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * The clocks, the threads and the local disk of an agent. A thread that has been cancelled gets a
 * {@link CancellationException} whenever it waits. Nobody may wait while holding a lock.
 */
public interface Platform {
    /** As a timeout. */
    long FOREVER = Long.MAX_VALUE / 4;

    /** The time of day, which may jump in both directions. */
    long wallMillis();

    /** A clock for durations. */
    long steadyMillis();

    /** Runs work in a thread of its own. Cancelling the result cancels the thread. */
    <T> CompletableFuture<T> start(String name, Callable<T> work);

    /** Returns whether the event has happened in time, with any result. */
    boolean await(CompletableFuture<?> event, long millis);

    /** Creates a private temporary file. */
    OutputStream create(Path file) throws IOException;

    /** The room on the disk of an existing file. */
    long freeBytes(Path file);

    default void sleep(long millis) {
        var _ = await(new CompletableFuture<>(), millis);
    }

    /**
     * The result of something that has ended; otherwise what it has thrown, if that is unchecked.
     */
    static <T> T result(CompletableFuture<T> done) {
        try {
            return done.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw new UncheckedIOException(cause);
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Throws what has ended a thread, so that none dies unnoticed. */
    static void check(CompletableFuture<?> thread) {
        if (thread.isDone()) {
            var _ = result(thread);
        }
    }
}
