package io.metastore.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.jdk.Threads;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TickingThreadTest {
    @ParameterizedTest
    @CsvSource({"0, 100, 100", "1, 100, 199", "103, 50, 97", "160, 50, 140", "-30, 50, 130"})
    void a_pause_ends_at_the_next_multiple_of_the_period(long now, long min, long pause) {
        assertThat(TickingThread.pauseNanos(now, min, 100)).isEqualTo(pause);
    }

    @Test
    void a_task_runs_until_the_thread_ends() throws InterruptedException {
        var thread = new TickingThread(Threads.named("ticks"));
        var runs = new CountDownLatch(5);

        var _ = thread.scheduleWithFixedDelay(runs::countDown, 2, 2, TimeUnit.MILLISECONDS);

        assertThat(runs.await(1, TimeUnit.MINUTES)).isTrue();
        thread.shutdownNow();
        assertThat(thread.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    }
}
