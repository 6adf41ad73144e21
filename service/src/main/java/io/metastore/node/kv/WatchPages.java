package io.metastore.node.kv;

import io.metastore.mvcc.AnswerRoom;
import io.metastore.node.limits.MessageMemory;
import io.metastore.watch.PageReads;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Lets watchers read history within {@link MessageMemory}, like any large response. Any thread. */
public final class WatchPages implements PageReads {
    /**
     * So little needs no reservation, so a watcher that has missed a few small changes does not
     * wait.
     */
    private static final long CROWDED_PAGE_BYTES = 4 << 10;

    /** About what a slow link takes at once. A page that waits for longer burdens the collector. */
    private static final long PAGE_BYTES_MIN = 12 << 10;

    /** A page takes one part in so many of the memory that can be spared. */
    private static final int PARTS = 4;

    private final ResponseBuilder responses;

    public WatchPages(MessageMemory memory, Executor readers) {
        this.responses = new ResponseBuilder(memory, readers);
    }

    @Override
    public long pageBytes() {
        MessageMemory memory = responses.memory();
        long bytes =
                memory.isCrowded()
                        ? CROWDED_PAGE_BYTES
                        : Math.max(
                                PAGE_BYTES_MIN, memory.spareBytes() / PARTS / ResponseRoom.COPIES);
        return Math.min(bytes, countedBytesMax());
    }

    @Override
    public long countedBytesMax() {
        return responses.memory().bytesMax() / PARTS / ResponseRoom.COPIES;
    }

    @Override
    public boolean hasRoom(long bytes) {
        return bytes <= ResponseRoom.FREE_BYTES || responses.memory().hasRoom(bytes);
    }

    @Override
    public CompletionStage<Runnable> awaitRoom(long bytes) {
        return responses.memory().await(bytes).thenApply(held -> held::close);
    }

    @Override
    public <T> CompletionStage<Held<T>> run(Function<AnswerRoom, T> read) {
        return responses
                .buildHeld(read)
                .thenApply(
                        built -> {
                            built.room().trim();
                            return new Held<>(built.answer(), built.room()::close);
                        });
    }

    @Override
    public <T> CompletionStage<Held<T>> runEarly(long bytes, Function<AnswerRoom, T> read) {
        return run(
                room -> {
                    requireSpare(bytes);
                    return read.apply(
                            more -> {
                                requireSpare(more);
                                room.take(more);
                            });
                });
    }

    /** TOO_MANY_REQUESTS would make the read wait for memory, and others behind it. */
    private void requireSpare(long bytes) {
        if (!responses.memory().canSpare(bytes * ResponseRoom.COPIES)) {
            throw new IllegalStateException("no memory to spare");
        }
    }
}
