package io.metastore.app.stop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StopDeadlineTest {
    @ParameterizedTest
    @CsvSource({"0, 25000", "27000, 27000", "999999, 55000"})
    void a_stuck_member_ends_with_the_timeout_and_any_other_later(long stuckFrom, long ends) {
        var millis = new AtomicLong();

        StopDeadline.await(25_000, () -> millis.get() >= stuckFrom, millis::addAndGet);

        assertThat(millis).hasValue(ends);
    }
}
