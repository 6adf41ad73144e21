package io.metastore.watch;

import io.metastore.mvcc.AnswerRoom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Runs reads of history within the memory for messages, neither on the apply thread nor on an event
 * loop. Each stream has at most one read in progress. Any thread.
 */
public interface PageReads {
    /**
     * Runs a read as soon as there is memory for it. It may be run more than once.
     *
     * @return completes on any thread. Fails with {@code TOO_MANY_REQUESTS} if others use the
     *     memory for long, and with {@code ANSWER_TOO_LARGE} if all of it is too little
     * @throws java.util.concurrent.RejectedExecutionException if the node stops
     */
    <T> CompletionStage<Held<T>> run(Function<AnswerRoom, T> read);

    /** Like {@link #run}, for a page of about this size. Fails unless there is memory to spare. */
    <T> CompletionStage<Held<T>> runEarly(long bytes, Function<AnswerRoom, T> read);

    /** How large a page may be now. Pages shrink as the memory fills, so that all streams go on. */
    long pageBytes();

    /** The most that a page takes of its room, although a single revision can be larger. */
    long countedBytesMax();

    /** Whether there is memory for a live response of this size. */
    default boolean hasRoom(long bytes) {
        return true;
    }

    /** Completes on any thread when there is, with what releases it. Fails after a while. */
    default CompletionStage<Runnable> awaitRoom(long bytes) {
        return CompletableFuture.completedFuture(() -> {});
    }

    /**
     * The result of a read.
     *
     * @param release gives its memory back. May be called more than once
     */
    record Held<T>(T page, Runnable release) {}
}
