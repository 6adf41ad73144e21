package io.metastore.message;

import io.netty.channel.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Brings responses to the event loop of their client, which alone may send them. Any thread. */
public final class EventLoops {
    private EventLoops() {}

    /**
     * The same outcome, on the event loop. {@code thenApplyAsync} and its kin move only a success:
     * a failure stays on the thread on which it happened.
     */
    public static <T> CompletionStage<T> completeOn(EventLoop loop, CompletionStage<T> stage) {
        var moved = new CompletableFuture<T>();
        stage.whenComplete(
                (result, failure) ->
                        run(
                                loop,
                                () -> {
                                    if (failure == null) {
                                        moved.complete(result);
                                    } else {
                                        moved.completeExceptionally(failure);
                                    }
                                }));
        return moved;
    }

    /** Runs a task at once if this thread is the event loop, and otherwise there. */
    public static void run(EventLoop loop, Runnable task) {
        if (loop.inEventLoop()) {
            task.run();
        } else {
            loop.execute(task);
        }
    }
}
