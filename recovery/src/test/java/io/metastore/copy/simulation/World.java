package io.metastore.copy.simulation;

import io.metastore.copy.Platform;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Virtual time for code that blocks. Its threads are real, but only one runs at a time, and the
 * clock moves only while all of them wait. So a seed decides everything. The thread that has
 * created the world is one of them.
 */
final class World {
    private record Step(long millis, long order, Runnable task) {}

    final SplittableRandom random;

    private final PriorityQueue<Step> steps =
            new PriorityQueue<>(
                    Comparator.comparingLong(Step::millis).thenComparingLong(Step::order));
    private final Strand main = new Strand(() -> 0);
    private Strand running = main;
    private @Nullable Strand next;
    private @Nullable Throwable failure;
    private long now;
    private long order;

    World(long seed) {
        random = new SplittableRandom(seed);
    }

    long now() {
        return now;
    }

    boolean happens(int oneIn) {
        return random.nextInt(oneIn) == 0;
    }

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** The task must not wait. */
    void after(long millis, Runnable task) {
        steps.add(new Step(now + millis, order++, task));
    }

    /** Ends the wait of the main thread with this failure. */
    void fail(Throwable cause) {
        failure = failure == null ? cause : failure;
        main.wake(main.waits);
    }

    /**
     * Starts a thread.
     *
     * @param pausedUntil the thread does not go on before this time
     */
    <T> CompletableFuture<T> start(String name, LongSupplier pausedUntil, Callable<T> work) {
        var result = new CompletableFuture<T>();
        var strand = new Strand(pausedUntil);
        Runnable life =
                () -> {
                    strand.turn.acquireUninterruptibly();
                    try {
                        strand.checkCancelled();
                        result.complete(work.call());
                    } catch (Exception e) {
                        result.completeExceptionally(e);
                    } catch (Error e) {
                        fail(e);
                    }
                    strand.ended = true;
                    passOn();
                };
        var thread = new Thread(life, name);
        thread.setDaemon(true);
        thread.start();
        strand.wake(0);
        var _ =
                result.whenComplete(
                        (value, cause) -> {
                            if (result.isCancelled()) {
                                strand.cancelled = true;
                                strand.wake(strand.waits);
                            }
                        });
        return result;
    }

    boolean await(CompletableFuture<?> event, long millis) {
        Strand self = running;
        self.checkCancelled();
        if (!event.isDone()) {
            long wait = self.waits;
            var _ = event.whenComplete((value, cause) -> self.wake(wait));
            if (millis < Platform.FOREVER / 2) {
                after(Math.max(0, millis), () -> self.resume(wait));
            }
            passOn();
            self.turn.acquireUninterruptibly();
            self.checkCancelled();
        }
        Throwable cause = failure;
        if (cause != null && self == main) {
            failure = null;
            throw new AssertionError(cause);
        }
        return event.isDone();
    }

    void sleep(long millis) {
        var _ = await(new CompletableFuture<>(), millis);
    }

    /**
     * Runs tasks until a thread is due. There always is one, because the main thread has a timeout.
     */
    private void passOn() {
        while (next == null) {
            Step step = steps.remove();
            now = step.millis();
            try {
                step.task().run();
            } catch (RuntimeException | Error e) {
                fail(e);
            }
        }
        running = next;
        next = null;
        running.turn.release();
    }

    private final class Strand {
        final Semaphore turn = new Semaphore(0);
        final LongSupplier pausedUntil;

        /** Counts the waits that have ended. Only the first reason to end one counts. */
        long waits;

        boolean cancelled;
        boolean ended;

        Strand(LongSupplier pausedUntil) {
            this.pausedUntil = pausedUntil;
        }

        void wake(long wait) {
            if (wait == waits) {
                after(0, () -> resume(wait));
            }
        }

        void resume(long wait) {
            long pause = cancelled ? 0 : pausedUntil.getAsLong() - now;
            if (wait == waits && pause > 0) {
                after(pause, () -> resume(wait));
            } else if (wait == waits && !ended) {
                waits++;
                next = this;
            }
        }

        void checkCancelled() {
            if (cancelled) {
                throw new CancellationException("the thread was cancelled");
            }
        }
    }
}
