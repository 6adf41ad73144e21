package io.metastore.tests.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

/** When an attempt is repeated. Time is virtual, and passes only in standstills. */
final class AwaitIT {
    private final AtomicLong nanos = new AtomicLong();
    private final List<String> said = new ArrayList<>();
    private Duration othersStood = Duration.ofHours(1);
    private int attempts;

    /** The attempt gets its number. */
    private void once(IntPredicate attempt) {
        try (var own = new Standstill(nanos::get)) {
            Await.repeat(
                    "it holds",
                    List.of(own::total, () -> othersStood),
                    () -> attempt.test(++attempts),
                    said::add);
        }
    }

    private void standStill(long millis) {
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    @Test
    void the_first_failure_counts_after_a_short_delay() {
        assertThatThrownBy(
                        () ->
                                once(
                                        number -> {
                                            standStill(400);
                                            return number > 1;
                                        }))
                .hasMessageStartingWith("attempt 1 has failed")
                .hasMessageEndingWith("it holds");
        assertThat(said).isEmpty();
    }

    @Test
    void a_failure_during_a_standstill_is_repeated_with_the_reason() {
        once(
                number -> {
                    standStill(3010);
                    return number > 1;
                });

        assertThat(said)
                .containsExactly(
                        "repeating, because attempt 1 has failed, and the machine stood still for 3000 ms during it: it holds");
    }

    @Test
    void a_standstill_of_other_processes_excuses_only_the_attempt_that_it_fell_into() {
        assertThatThrownBy(
                        () ->
                                once(
                                        number -> {
                                            othersStood =
                                                    othersStood.plusSeconds(number == 1 ? 3 : 0);
                                            return number > 2;
                                        }))
                .hasMessageStartingWith("attempt 2 has failed");
    }

    @Test
    void a_machine_that_always_stands_still_fails_in_the_end() {
        assertThatThrownBy(
                        () ->
                                once(
                                        number -> {
                                            standStill(3000);
                                            return false;
                                        }))
                .hasMessageStartingWith("attempt 5 has failed");
    }

    @Test
    void an_attempt_that_throws_is_not_repeated() {
        assertThatThrownBy(
                        () ->
                                once(
                                        number -> {
                                            standStill(3000);
                                            throw new AssertionError("stale");
                                        }))
                .hasMessage("stale");
        assertThat(attempts).isOne();
    }

    @Test
    void short_delays_do_not_add_up_to_a_standstill() {
        try (var standstill = new Standstill(nanos::get)) {
            for (int i = 0; i < 100; i++) {
                standStill(60);
                assertThat(standstill.total()).isZero();
            }
        }
    }
}
