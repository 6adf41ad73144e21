package io.metastore.connection;

import io.metastore.connection.ReadGate.Reason;
import io.metastore.jdk.Background;
import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * The HTTP/2 connections of an event loop that have just read much. Only a few of them read on in
 * each turn, in rotation. Otherwise a turn with 200 of them could take 400 ms, and every small
 * request would wait as long. Event loop.
 */
final class BusyConnections {
    /** For all of them in one turn, if each takes as long as the last time. */
    private static final long TURN_NANOS = 3_000_000;

    private static final ThreadLocal<BusyConnections> OF_THREAD =
            ThreadLocal.withInitial(BusyConnections::new);

    private record Paused(ReadGate gate, long readNanos) {}

    private final Queue<Paused> waiting = new ArrayDeque<>();

    /** Those of the event loop that calls this. */
    static BusyConnections current() {
        return OF_THREAD.get();
    }

    /** Pauses a connection until those before it have read on. */
    void add(ReadGate gate, long readNanos, EventLoop loop) {
        if (gate.pausesFor(Reason.BUSY)) {
            return;
        }
        gate.pause(Reason.BUSY);
        if (waiting.isEmpty()) {
            resumeAfterReads(loop);
        }
        waiting.add(new Paused(gate, readNanos));
    }

    /**
     * Unlike a plain task, a scheduled one never runs in the turn of the task that has added it.
     */
    private void resumeAfterReads(EventLoop loop) {
        var _ = loop.schedule(Background.logged(() -> resumeSome(loop)), 0, TimeUnit.NANOSECONDS);
    }

    private void resumeSome(EventLoop loop) {
        long nanos = 0;
        while (nanos < TURN_NANOS && !waiting.isEmpty()) {
            Paused next = waiting.remove();
            nanos += next.readNanos();
            next.gate().resume(Reason.BUSY);
        }
        if (!waiting.isEmpty()) {
            resumeAfterReads(loop);
        }
    }
}
