package io.metastore.engine.rocksdb;

import static io.metastore.engine.rocksdb.WritePace.BYTES_PER_SECOND_MIN;
import static io.metastore.engine.rocksdb.WritePace.FULL_BYTES_PER_SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.data.Percentage.withPercentage;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class WritePaceTest {
    private static final long BUFFER = 100L << 20;

    private final AtomicLong rate = new AtomicLong();
    private final AtomicLong nanos = new AtomicLong();
    private final Queue<Runnable> later = new ArrayDeque<>();
    private final WritePace pace = new WritePace(rate::set, BUFFER, nanos::get, later::add);

    @Test
    void the_sooner_a_flush_follows_the_one_before_the_faster_it_is() {
        assertThat(flush(300, BUFFER, false)).isCloseTo(BUFFER / 2, withPercentage(1));
        assertThat(flush(1, BUFFER, false)).isCloseTo(5 * BUFFER, withPercentage(1));
        assertThat(flush(0, 1000, false)).isEqualTo(FULL_BYTES_PER_SECOND);
    }

    @Test
    void the_merges_after_a_flush_are_slow_for_a_while() {
        flush(5, 1000, false);
        flush(5, 1000, false);

        later.remove().run();
        assertThat(rate).hasValue(BYTES_PER_SECOND_MIN);
        later.remove().run();
        assertThat(rate).hasValue(FULL_BYTES_PER_SECOND);
    }

    @Test
    void a_merge_that_is_still_running_waits_only_for_the_flush() {
        assertThat(flush(5, 1000, true)).isEqualTo(BYTES_PER_SECOND_MIN);

        assertThat(rate).hasValue(FULL_BYTES_PER_SECOND);
    }

    @Test
    void a_burst_of_writes_gets_the_full_rate_at_once() {
        flush(5, 1000, false);

        pace.committed(BUFFER - 1);
        assertThat(rate).hasValue(BYTES_PER_SECOND_MIN);
        pace.committed(1);
        assertThat(rate).hasValue(FULL_BYTES_PER_SECOND);
    }

    @Test
    void nothing_touches_the_limiter_once_the_pace_is_off() {
        flush(5, 1000, false);
        pace.turnOff();
        assertThat(rate.getAndSet(0)).isEqualTo(FULL_BYTES_PER_SECOND);

        later.remove().run();

        assertThat(flush(5, 1000, false)).isZero();
    }

    @Test
    void a_failure_does_not_leave_the_rate_low() {
        nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
        Runnable failing =
                () -> {
                    throw new IllegalStateException("the disk is full");
                };

        assertThatThrownBy(() -> pace.run(BUFFER, true, 2000, failing))
                .hasMessageContaining("full");

        assertThat(rate).hasValue(FULL_BYTES_PER_SECOND);
    }

    /** The rate during a flush that comes so many seconds after the one before. */
    private long flush(long seconds, long bufferedBytes, boolean merging) {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
        var during = new AtomicLong();
        pace.run(bufferedBytes, merging, 2000, () -> during.set(rate.get()));
        return during.get();
    }
}
