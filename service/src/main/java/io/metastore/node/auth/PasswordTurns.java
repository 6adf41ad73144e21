package io.metastore.node.auth;

import io.metastore.api.EtcdError;
import io.metastore.jdk.Background;
import io.metastore.log.LimitWarning;
import io.metastore.sharing.FairQueue;
import java.util.HashMap;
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

    /** It guards the fields that change. */
    private final FairQueue<BooleanSupplier> waiting = new FairQueue<>();

    private final Map<String, Pause> pauses = new HashMap<>();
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
        synchronized (waiting) {
            int own = waiting.size(client);
            boolean known = own > 0 || pauses.containsKey(client);
            full =
                    own >= perClientMax
                            || (!known && waiting.clients() + pauses.size() >= CLIENTS_MAX);
            if (!full) {
                waiting.add(client, task);
            }
            idle = !running;
            running = true;
        }
        if (idle) {
            start();
        }
        if (full) {
            refused.increment();
            LimitWarning.WAITING_PASSWORDS.reached();
            throw EtcdError.TOO_MANY_REQUESTS.exception();
        }
    }

    /** Tasks that wait. */
    int waiting() {
        synchronized (waiting) {
            return waiting.size();
        }
    }

    /** Tasks that were rejected because too many were waiting. */
    long refused() {
        return refused.sum();
    }

    private void start() {
        try {
            thread.execute(Background.vital(this::next));
        } catch (RejectedExecutionException e) {
            throw EtcdError.STOPPED.exception();
        }
    }

    private void next() {
        String client;
        BooleanSupplier task;
        synchronized (waiting) {
            long now = nanoTime.getAsLong();
            pauses.entrySet()
                    .removeIf(
                            pause ->
                                    now - pause.getValue().sinceNanos() > MEMORY_NANOS
                                            && waiting.size(pause.getKey()) == 0);
            client = waiting.next((one, first) -> pauseNanos(one, now) == 0);
            if (client == null) {
                rest(now);
                return;
            }
            task = waiting.take(client);
        }
        boolean right = task.getAsBoolean();
        synchronized (waiting) {
            Pause last = pauses.remove(client);
            if (!right) {
                long millis =
                        last == null
                                ? PAUSE_MILLIS_MIN
                                : Math.min(PAUSE_MILLIS_MAX, 2 * last.millis());
                pauses.put(client, new Pause(nanoTime.getAsLong(), millis));
            }
        }
        thread.execute(Background.vital(this::next));
    }

    private long pauseNanos(String client, long now) {
        Pause pause = pauses.get(client);
        return pause == null
                ? 0
                : Math.max(0, pause.sinceNanos() + pause.millis() * 1_000_000 - now);
    }

    /** If all pause, continues later; if nobody waits, stops. */
    private void rest(long now) {
        long pauseNanos =
                pauses.keySet().stream()
                        .filter(client -> waiting.size(client) > 0)
                        .mapToLong(client -> pauseNanos(client, now))
                        .min()
                        .orElse(Long.MAX_VALUE);
        running = false;
        if (resumption != null) {
            resumption.cancel(false);
        }
        resumption =
                pauseNanos == Long.MAX_VALUE
                        ? null
                        : thread.schedule(
                                Background.vital(this::resume), pauseNanos, TimeUnit.NANOSECONDS);
    }

    private void resume() {
        synchronized (waiting) {
            if (running) {
                return;
            }
            running = true;
        }
        next();
    }

    private record Pause(long sinceNanos, long millis) {}

    void setPerClientMax(int max) {
        perClientMax = max;
    }
}
