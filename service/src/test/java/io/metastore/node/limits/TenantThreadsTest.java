package io.metastore.node.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.api.EtcdError;
import io.metastore.node.ManualTimer;
import io.metastore.node.TestEnvironment;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A tenant's large reads take one thread of a pool, for their share of the time. */
class TenantThreadsTest {
    private final ManualTimer timer = new ManualTimer();
    private final TenantCounts counts = new TenantCounts(0);
    private final TenantThreads threads = threads();
    private final List<Long> beginMillis = new ArrayList<>();

    private TenantThreads threads() {
        return new TenantThreads(new TestEnvironment(timer).environment(), () -> 20, counts);
    }

    private Runnable lasting(long millis) {
        return () -> {
            beginMillis.add(timer.nanoTime() / 1_000_000);
            timer.passMillis(millis);
        };
    }

    @Test
    void after_the_burst_reads_of_all_pools_get_a_fifth_of_the_time_and_others_do_not_wait() {
        threads.workers().execute(lasting(1_500));
        threads.browsing().execute(lasting(0));
        threads.replays().execute(lasting(0));
        threads().workers().execute(lasting(0));

        timer.passMillis(10_000);

        // 1.5 s are the share of 7.5 s, of which 5 s had gathered.
        assertThat(beginMillis).containsExactly(0L, 1_500L, 4_000L, 4_000L);
    }

    @Test
    void a_read_begins_when_the_one_before_has_ended_even_with_a_failure() {
        Runnable failing =
                () -> {
                    threads.workers().execute(lasting(0));
                    timer.passMillis(10);
                    throw new IllegalStateException("failed");
                };

        assertThatThrownBy(() -> threads.workers().execute(failing)).hasMessage("failed");

        assertThat(beginMillis).containsExactly(10L);
    }

    @Test
    void a_waiting_list_begins_when_the_responses_before_it_are_paid_for() {
        threads.readBytes().take(5_000, 1_000);
        for (int list = 0; list < 3; list++) {
            threads.workers()
                    .execute(
                            () -> {
                                lasting(0).run();
                                threads.readBytes().take(500, 1_000);
                            });
        }
        threads.replays().execute(lasting(0));

        timer.passMillis(10_000);

        assertThat(beginMillis).containsExactly(0L, 1_000L, 1_500L, 2_000L);
    }

    @Test
    void a_debt_of_hours_holds_up_no_read_that_has_been_admitted() {
        threads.readBytes().take(10_000_000, 1_000);

        threads.workers().execute(lasting(0));

        assertThat(beginMillis).containsExactly(0L);
    }

    @Test
    void too_many_waiting_reads_are_refused() {
        threads.workers().execute(lasting(1_500));
        for (int read = 0; read < TenantThreads.WAITING_MAX; read++) {
            threads.workers().execute(lasting(0));
        }

        assertThatThrownBy(() -> threads.workers().execute(lasting(0)))
                .hasMessage(EtcdError.TENANT_SHARE.message());

        timer.passMillis(10_000);
        assertThat(beginMillis).hasSize(1 + TenantThreads.WAITING_MAX);
        assertThat(counts.refusals()).isOne();
    }
}
