package io.metastore.node.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.api.EtcdError;
import io.metastore.node.ManualTimer;
import io.metastore.node.TestEnvironment;
import io.metastore.tracing.RequestTrace;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteTimeLimiterTest {
    private static final long MILLISECOND = 1_000_000;

    private long percent = 20;
    private final ManualTimer timer = new ManualTimer();
    private final TenantCounts counts = new TenantCounts(0);
    private final WriteTimeLimiter time =
            new WriteTimeLimiter(
                    () -> percent, 7000, new TestEnvironment(timer).environment().timer(), counts);
    private final List<CompletableFuture<Void>> started = new ArrayList<>();

    private CompletableFuture<Void> write(long expectedNanos) {
        return time.run(
                        expectedNanos,
                        Runnable::run,
                        RequestTrace.NONE,
                        () -> {
                            started.add(new CompletableFuture<>());
                            return started.get(started.size() - 1);
                        })
                .toCompletableFuture();
    }

    @Test
    void quick_writes_are_free() {
        time.applied(100_000 * WriteTimeLimiter.FREE_NANOS, 100_000);

        assertThat(write(0)).isNotDone();
        assertThat(started).hasSize(1);
    }

    @Test
    void the_next_write_waits_until_the_time_is_paid_for() {
        // One second is the burst.
        time.applied(1100 * MILLISECOND + WriteTimeLimiter.FREE_NANOS, 1);
        var _ = write(0);

        timer.passMillis(499);
        assertThat(started).isEmpty();
        timer.passMillis(1);
        assertThat(started).hasSize(1);
        assertThat(counts.delays()).isOne();
    }

    @Test
    void writes_that_have_been_slow_or_look_so_go_one_at_a_time() {
        List<CompletableFuture<Void>> writes =
                List.of(
                        write(4 * MILLISECOND),
                        write(4 * MILLISECOND),
                        write(4 * MILLISECOND),
                        write(0));
        assertThat(started).hasSize(2);

        time.applied(50 * MILLISECOND, 2);
        List.copyOf(started).forEach(write -> write.complete(null));

        assertThat(started).hasSize(3);
        assertThat(writes).filteredOn(CompletableFuture::isDone).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"1,2", "20,2", "50,10", "100,20"})
    void a_higher_share_allows_more_writes_at_once(long share, int writes) {
        percent = share;

        IntStream.range(0, 20)
                .mapToObj(each -> write(4 * MILLISECOND))
                .forEach(write -> assertThat(write).isNotDone());

        assertThat(started).hasSize(writes);
    }

    @Test
    void a_standstill_gets_no_write_refused_but_sends_watchers_to_the_history() {
        time.applied(60_000 * MILLISECOND, 1);
        assertThat(time.isOverdue()).isTrue();
        var _ = write(0);

        timer.passMillis(2500);

        assertThat(started).hasSize(1);
        assertThat(time.isOverdue()).isFalse();
    }

    @Test
    void a_write_that_waits_too_long_learns_whether_its_tenant_or_the_log_is_the_cause() {
        var _ = write(WriteTimeLimiter.OTHERS_NANOS);
        CompletableFuture<Void> behindTheLog = write(1);
        timer.passMillis(7000);
        CompletableFuture<Void> behindItsTenant = write(1);
        for (int second = 0; second < 7; second++) {
            time.charge(2000 * MILLISECOND);
            timer.passMillis(1000);
        }

        assertThatThrownBy(behindTheLog::join).hasMessageContaining(EtcdError.TIMEOUT.message());
        assertThatThrownBy(behindItsTenant::join)
                .hasMessageContaining(EtcdError.TENANT_TIME.message());
        assertThat(counts.refusals()).isOne();
    }
}
