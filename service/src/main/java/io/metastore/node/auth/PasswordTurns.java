package io.metastore.node.auth;

import io.metastore.api.EtcdError;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whose password is checked next, because each check occupies a processor for a while.
 * Waiting clients take turns, and a client that has sent a wrong password pauses before its next
 * turn. A client that guesses passwords therefore hardly delays the others. Any thread adds tasks;
 * one thread runs them.
 */
final class PasswordTurns {
    /** Clients that may wait or pause. */
    static final int CLIENTS_MAX = 10_000;

    /** The pause after the first wrong password; it doubles with each further one. */
    static final long PAUSE_MILLIS_MIN = 100;

    static final long PAUSE_MILLIS_MAX = 5_000;

    /** How long a wrong password counts. */
    private static final long MEMORY_NANOS = 60_000_000_000L;

    private volatile int perClientMax;
    private final ScheduledExecutorService thread;
    private final LongSupplier nanoTime;

    /** The clients that wait or pause; the next turn belongs to the first who does not pause. */
    private final Map<String, Line> lines = new LinkedHashMap<>();

    private boolean running;
    private @Nullable Future<?> resumption;
    private final LongAdder refused = new LongAdder();

    /**
     * @param perClientMax tasks of one client that may wait
     */
    PasswordTurns(int perClientMax, ScheduledExecutorService thread, LongSupplier nanoTime) {
        this.perClientMax = perClientMax;
        this.thread = thread;
        this.nanoTime = nanoTime;
    }

    /**
     * Adds a task.
     *
     * @param client whom the task belongs to
     * @param task returns false if the password was wrong
     * @throws io.metastore.api.EtcdException TOO_MANY_REQUESTS if too many tasks wait
     */
    void add(String client, BooleanSupplier task) {
        boolean full;
        boolean idle;
        synchronized (lines) {
            Line line = lines.get(client);
            if (line == null && lines.size() < CLIENTS_MAX) {
                line = new Line();
                lines.put(client, line);
            }
            full = line == null || line.tasks.size() >= perClientMax;
            if (!full) {
                line.tasks.addLast(task);
            }
            idle = !running;
            running = true;
        }
        if (idle) {
            start();
        }
        if (full) {
            refused.increment();
            throw EtcdError.TOO_MANY_REQUESTS.exception();
        }
    }

    /** Tasks that wait. */
    int waiting() {
        synchronized (lines) {
            return lines.values().stream().mapToInt(line -> line.tasks.size()).sum();
        }
    }

    /** Tasks that were rejected because too many were waiting. */
    long refused() {
        return refused.sum();
    }

    private void start() {
        try {
            thread.execute(this::next);
        } catch (RejectedExecutionException e) {
            throw EtcdError.STOPPED.exception();
        }
    }

    private void next() {
        Map.Entry<String, Line> turn;
        BooleanSupplier task;
        synchronized (lines) {
            forgetIdle();
            turn = takeTurn();
            if (turn == null) {
                return;
            }
            task = turn.getValue().tasks.removeFirst();
        }
        boolean right = task.getAsBoolean();
        synchronized (lines) {
            turn.getValue().ended(right, nanoTime.getAsLong());
        }
        thread.execute(this::next);
    }

    /** Returns whose turn it is. If all pause, continues later; if nobody waits, stops. */
    private Map.@Nullable Entry<String, Line> takeTurn() {
        long now = nanoTime.getAsLong();
        long pauseNanos = Long.MAX_VALUE;
        for (Map.Entry<String, Line> line : lines.entrySet()) {
            if (!line.getValue().tasks.isEmpty()) {
                pauseNanos = Math.min(pauseNanos, line.getValue().pauseNanos(now));
                if (pauseNanos == 0) {
                    Map.Entry<String, Line> turn = Map.entry(line.getKey(), line.getValue());
                    lines.remove(turn.getKey());
                    lines.put(turn.getKey(), turn.getValue());
                    return turn;
                }
            }
        }
        running = false;
        if (resumption != null) {
            resumption.cancel(false);
        }
        resumption =
                pauseNanos == Long.MAX_VALUE
                        ? null
                        : thread.schedule(this::resume, pauseNanos, TimeUnit.NANOSECONDS);
        return null;
    }

    private void resume() {
        synchronized (lines) {
            if (running) {
                return;
            }
            running = true;
        }
        next();
    }

    private void forgetIdle() {
        long now = nanoTime.getAsLong();
        lines.values().removeIf(line -> line.isIdle(now));
    }

    /** The tasks of one client. Guarded by the map. */
    private static final class Line {
        private final Deque<BooleanSupplier> tasks = new ArrayDeque<>();
        private long pauseMillis;
        private long lastEndNanos;

        private void ended(boolean right, long now) {
            lastEndNanos = now;
            pauseMillis =
                    right
                            ? 0
                            : Math.min(
                                    PAUSE_MILLIS_MAX, Math.max(PAUSE_MILLIS_MIN, 2 * pauseMillis));
        }

        private boolean isIdle(long now) {
            return tasks.isEmpty() && (pauseMillis == 0 || now - lastEndNanos > MEMORY_NANOS);
        }

        private long pauseNanos(long now) {
            return Math.max(0, lastEndNanos + pauseMillis * 1_000_000 - now);
        }
    }

    void setPerClientMax(int max) {
        perClientMax = max;
    }
}
