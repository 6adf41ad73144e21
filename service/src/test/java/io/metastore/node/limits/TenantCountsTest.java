package io.metastore.node.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.tracing.Phase;
import io.metastore.tracing.RequestTrace;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TenantCountsTest {
    private static final long MILLIS = 1_000_000;

    private final TenantCounts counts = new TenantCounts(0);

    @Test
    void waiting_is_counted_apart_from_the_latency_of_the_last_interval() {
        RequestTrace request = counts.request();
        counts.delayed(request, 900 * MILLIS);

        assertThat(request.answered(903 * MILLIS)).isEqualTo(3 * MILLIS);
        counts.sample(10_000 * MILLIS);

        assertThat(counts.load().getLatencyMillis()).isEqualTo(4);
        assertThat(counts.load().getWaitMillis()).isEqualTo(900);
        counts.sample(20_000 * MILLIS);
        assertThat(counts.load().getLatencyMillis()).isZero();
        assertThat(counts.waitedSeconds()).isEqualTo(0.9);
    }

    @Test
    void a_span_gets_the_phases_of_a_request_that_waits() {
        List<Phase> phases = new ArrayList<>();
        assertThat(counts.request().isOn()).isFalse();

        RequestTrace traced = counts.request().with((phase, start, end) -> phases.add(phase));
        traced.passed(Phase.LOG, 0, 1);
        counts.delayed(traced, 5);

        assertThat(traced.isOn()).isTrue();
        assertThat(phases).containsExactly(Phase.LOG);
        assertThat(traced.answered(7)).isEqualTo(2);
    }
}
