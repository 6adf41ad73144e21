package io.metastore.peer;

import io.netty.channel.EventLoop;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Hands items from any thread to a connection's thread and keeps their order. However many items
 * are waiting, the thread is woken once, so that many small messages leave together.
 */
final class Outbox<T> {
    private final Queue<T> items = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean woken = new AtomicBoolean();
    private final EventLoop thread;
    private final Runnable work;

    /**
     * @param work takes items with {@link #poll}; may leave some for later
     */
    Outbox(EventLoop thread, Runnable work) {
        this.thread = thread;
        this.work = work;
    }

    /**
     * Adds an item.
     *
     * @throws RejectedExecutionException when the thread has ended. Nobody takes the items out any
     *     more, also not those of others who were told nothing
     */
    void add(T item) {
        items.add(item);
        if (thread.inEventLoop()) {
            work.run();
        } else if (!woken.get() && woken.compareAndSet(false, true)) {
            try {
                thread.execute(this::wake);
            } catch (RejectedExecutionException e) {
                // Otherwise, the next one would wait for a thread that never wakes.
                woken.set(false);
                throw e;
            }
        }
    }

    private void wake() {
        woken.set(false);
        work.run();
    }

    @Nullable T poll() {
        return items.poll();
    }

    boolean isEmpty() {
        return items.isEmpty();
    }

    /** Takes out all items that a condition holds for. */
    void removeIf(Predicate<T> condition) {
        items.removeIf(condition);
    }
}
