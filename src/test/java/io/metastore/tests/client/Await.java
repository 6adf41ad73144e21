package io.metastore.tests.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Waits for conditions, never for a fixed time. */
public final class Await {
    private static final Duration PAUSE = Duration.ofMillis(10);

    /** Includes the time for an election. */
    private static final Duration ANSWER_MAX = Duration.ofSeconds(30);

    private static final int ATTEMPTS_MAX = 5;

    /** Half of the default election timeout. Less than this explains no failure. */
    private static final Duration STANDSTILL_MIN = Duration.ofMillis(500);

    /**
     * What members answer during an election, and what clients see when the machine stands still.
     */
    private static final Set<Status.Code> REPEATED =
            Set.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED);

    /** How much slower than a quiet machine a busy one may be; see {@code -De2e.patience}. */
    private static final int BUSY_FACTOR = Integer.getInteger("e2e.patience", 4);

    private Await() {}

    /** The time that a busy machine gets for what a quiet one does in the given time. */
    public static Duration patience(Duration quiet) {
        return quiet.multipliedBy(BUSY_FACTOR);
    }

    /** Whether the condition holds within a time that is not extended for busy machines. */
    public static boolean happens(Duration max, BooleanSupplier condition) {
        long deadline = System.nanoTime() + max.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            pause(PAUSE);
        }
        return true;
    }

    /**
     * Returns when the condition holds. Fails with the description after several times the limit,
     * which is for a quiet machine.
     */
    public static void until(String description, Duration max, BooleanSupplier condition) {
        present(
                description,
                max,
                () -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty());
    }

    /**
     * Returns the value as soon as there is one. Fails with the description after several times the
     * limit, which is for a quiet machine.
     */
    @CanIgnoreReturnValue
    public static <T> T present(String description, Duration max, Supplier<Optional<T>> question) {
        Duration patience = patience(max);
        long deadline = System.nanoTime() + patience.toNanos();
        while (true) {
            Optional<T> answer = question.get();
            if (answer.isPresent()) {
                return answer.get();
            }
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError("not within " + patience + ": " + description);
            }
            pause(PAUSE);
        }
    }

    /**
     * The response to a request, which is repeated as long as no member can carry it out. It may
     * have been carried out more than once.
     */
    @CanIgnoreReturnValue
    public static <T> T answer(Supplier<T> request) {
        return present(
                "a response",
                ANSWER_MAX,
                () -> {
                    try {
                        return Optional.of(request.get());
                    } catch (StatusRuntimeException e) {
                        if (!REPEATED.contains(e.getStatus().getCode())) {
                            throw e;
                        }
                        return Optional.empty();
                    }
                });
    }

    /**
     * Fails unless the attempt succeeds. For what a standstill of the machine can prevent, such as
     * that a leader stays: an attempt that returns false is repeated if this process stood still
     * during it, and only then. One that throws is never repeated.
     */
    public static void once(String description, BooleanSupplier attempt) {
        once(description, () -> Duration.ZERO, attempt);
    }

    /**
     * Also accepts a standstill of other processes, which the attempt must not pause or restart.
     *
     * @param othersStood how long they have stood still so far
     */
    public static void once(
            String description, Supplier<Duration> othersStood, BooleanSupplier attempt) {
        try (var own = new Standstill(System::nanoTime)) {
            repeat(description, List.of(own::total, othersStood), attempt, System.out::println);
        }
    }

    static void repeat(
            String description,
            List<Supplier<Duration>> meters,
            BooleanSupplier attempt,
            Consumer<String> out) {
        for (int number = 1; ; number++) {
            List<Duration> before = meters.stream().map(Supplier::get).toList();
            if (attempt.getAsBoolean()) {
                return;
            }
            Duration stood =
                    IntStream.range(0, meters.size())
                            .mapToObj(i -> meters.get(i).get().minus(before.get(i)))
                            .max(Duration::compareTo)
                            .orElseThrow();
            String failure =
                    "attempt %d has failed, and the machine stood still for %d ms during it: %s"
                            .formatted(number, stood.toMillis(), description);
            if (stood.compareTo(STANDSTILL_MIN) < 0 || number == ATTEMPTS_MAX) {
                throw new AssertionError(failure);
            }
            out.accept("repeating, because " + failure);
        }
    }

    /** Slows down a client that repeats requests. Must not be used to wait for a server. */
    public static void pause(Duration duration) {
        try {
            TimeUnit.NANOSECONDS.sleep(duration.toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
