package io.metastore.node.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.node.ManualTimer;
import io.metastore.node.TestEnvironment;
import io.metastore.node.runtime.NodeStats;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

final class ApplyMeterTest {
    private final Logger log = Logger.getLogger(ApplyMeter.class.getName());
    private final ManualTimer timer = new ManualTimer();
    private final ApplyMeter meter =
            new ApplyMeter(
                    new NodeStats(timer::nanoTime),
                    new TestEnvironment(timer).environment(),
                    () -> 100_000_000);

    private void apply(long millis) {
        long startNanos = meter.nanoTime();
        timer.passMillis(millis);
        meter.finished(startNanos);
    }

    @Test
    void the_first_slow_entry_of_a_member_that_has_run_for_a_while_is_logged() {
        Queue<String> lines = new ConcurrentLinkedQueue<>();
        log.setFilter(line -> !lines.add(line.getMessage().formatted(line.getParameters())));
        try {
            apply(1);
            timer.passMillis(60_000);
            apply(251);
        } finally {
            log.setFilter(null);
        }

        assertThat(lines).anyMatch(line -> line.contains("took 251 ms"));
    }
}
