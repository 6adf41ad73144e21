package io.metastore.peer;

import io.metastore.jdk.Background;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The way to one member on one lane. Opens a connection when there are requests to send, and a new
 * one when it was lost. No caller ever waits for a connection: requests do. Any thread may send;
 * all else happens on the connection's thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // its tasks cannot fail
final class PeerLink {
    /** Requests that may be waiting for a connection or an answer. Further ones are refused. */
    static final int CALLS_MAX = 4096;

    private static final long TICK_MILLIS = 100;

    /** Time between the starts of two attempts to connect. */
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final EventLoop thread;
    private final Dialer dialer;
    private final Outbox<Call<?>> waiting;
    private final AtomicInteger calls = new AtomicInteger();
    private @Nullable OutgoingConnection connection;
    private boolean connecting;
    private boolean ticking;
    private boolean closed;
    private long nextAttemptNanos = System.nanoTime();

    PeerLink(EventLoop thread, Dialer dialer) {
        this.thread = thread;
        this.dialer = dialer;
        this.waiting = new Outbox<>(thread, this::proceed);
    }

    void send(Call<?> call) {
        if (calls.incrementAndGet() > CALLS_MAX) {
            end(call, RequestFailure.unsent("too many requests to one member", null));
            return;
        }
        try {
            waiting.add(call);
        } catch (RejectedExecutionException e) {
            failWaiting(RequestFailure.unsent("closed", e));
        }
    }

    /** Sends what is waiting, as far as the connection takes it. */
    void proceed() {
        OutgoingConnection open = connection;
        if (open == null) {
            connect();
        } else if (open.isWritable() && !waiting.isEmpty()) {
            Call<?> call;
            while (open.isWritable() && (call = waiting.poll()) != null) {
                open.write(call);
            }
            open.flush();
        }
    }

    private void connect() {
        if (closed) {
            failWaiting(RequestFailure.unsent("closed", null));
        } else if (!connecting && !waiting.isEmpty()) {
            connecting = true;
            startTicking();
            long delay = nextAttemptNanos - System.nanoTime();
            if (delay > 0) {
                thread.schedule(Background.vital(this::dial), delay, TimeUnit.NANOSECONDS);
            } else {
                dial();
            }
        }
    }

    private void dial() {
        nextAttemptNanos = System.nanoTime() + RETRY_NANOS;
        dialer.dial(thread, this)
                .whenComplete((opened, failure) -> thread.execute(() -> dialed(opened, failure)));
    }

    private void dialed(@Nullable OutgoingConnection opened, @Nullable Throwable failure) {
        connecting = false;
        if (opened == null) {
            failWaiting(RequestFailure.unsent("cannot connect: " + failure, failure));
        } else if (closed) {
            opened.close("closed");
        } else if (opened.isOpen()) {
            connection = opened;
        }
        proceed();
    }

    /** Called when a connection has ended, after it has failed its requests. */
    void disconnected(OutgoingConnection ended) {
        if (connection == ended) {
            connection = null;
            proceed();
        }
    }

    private void startTicking() {
        if (!ticking) {
            ticking = true;
            thread.schedule(Background.logged(this::tick), TICK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void tick() {
        ticking = false;
        // First, because a receiver that throws must not end the ticks.
        if (connection != null || connecting || !waiting.isEmpty()) {
            startTicking();
        }
        long now = System.nanoTime();
        List<Call<?>> late = new ArrayList<>();
        waiting.removeIf(call -> call.isLate(now) && late.add(call));
        late.forEach(call -> end(call, RequestFailure.unsent("not sent in time", null)));
        if (connection != null) {
            connection.tick(now);
        }
    }

    private void failWaiting(RequestFailure failure) {
        // First all of them, because a receiver may send another request.
        List<Call<?>> failed = new ArrayList<>();
        Call<?> next;
        while ((next = waiting.poll()) != null) {
            failed.add(next);
        }
        failed.forEach(call -> end(call, failure));
    }

    private void end(Call<?> call, RequestFailure failure) {
        ended();
        call.failed(failure);
    }

    /** Called for each request that has its answer or never gets one. */
    void ended() {
        calls.decrementAndGet();
    }

    /** Any thread. */
    void close() {
        thread.execute(
                () -> {
                    closed = true;
                    if (connection != null) {
                        connection.close("closed");
                    }
                    failWaiting(RequestFailure.unsent("closed", null));
                });
    }
}
