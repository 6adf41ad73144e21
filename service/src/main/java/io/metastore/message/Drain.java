package io.metastore.message;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerResponse;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Tells the writer of a response that its client can take more, in a task of its own. The transport
 * reports this from inside a write, even one of the same response. A writer would then send its
 * next part before it has noted that the present one is sent.
 *
 * <p>The writer that has waited longest for room goes first. The transport tells the streams of a
 * connection in the order of their IDs, so the first ones would take all of a small window for as
 * long as they have data. Event loop.
 */
public final class Drain implements Handler<Void> {
    /** The writers of an event loop that have room. There is one task for each of them. */
    private static final ThreadLocal<Queue<Drain>> DUE =
            ThreadLocal.withInitial(
                    () -> new PriorityQueue<>(Comparator.comparingLong(drain -> drain.lastTurn)));

    private static final AtomicLong TURNS = new AtomicLong();

    private final HttpServerResponse response;
    private final Runnable writer;
    private BooleanSupplier waits = () -> true;
    private boolean scheduled;
    private long lastTurn;

    private Drain(HttpServerResponse response, Runnable writer) {
        this.response = response;
        this.writer = writer;
    }

    /** Runs the writer whenever the response has room again, until it has ended. */
    public static Drain whenever(HttpServerResponse response, Runnable writer) {
        var drain = new Drain(response, writer);
        response.drainHandler(drain);
        return drain;
    }

    /**
     * Spares a writer that has nothing to send. Each large response fills its connection many
     * times, and all streams hear of each time.
     */
    @CanIgnoreReturnValue
    public Drain onlyIf(BooleanSupplier writerWaits) {
        waits = writerWaits;
        return this;
    }

    /**
     * Whether the writer waits for its turn. If something else wakes it meanwhile, it must not take
     * the room of those before it.
     */
    public boolean isDue() {
        return scheduled;
    }

    /** Like {@link #whenever}, but only the next time. */
    public static void once(HttpServerResponse response, Runnable writer) {
        whenever(
                response,
                () -> {
                    response.drainHandler(null);
                    writer.run();
                });
    }

    @Override
    public void handle(Void drained) {
        if (!scheduled && waits.getAsBoolean()) {
            scheduled = true;
            DUE.get().add(this);
            Vertx.currentContext().runOnContext(later -> DUE.get().remove().run());
        }
    }

    private void run() {
        scheduled = false;
        // If those before it have taken the room, it keeps its place and hears of the next.
        if (!response.ended() && !response.closed() && !response.writeQueueFull()) {
            lastTurn = TURNS.incrementAndGet();
            writer.run();
        }
    }
}
