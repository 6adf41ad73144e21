package io.metastore.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.EtcdError;
import io.metastore.jdk.Threads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TaskSchedulerTest {
    @ParameterizedTest
    @ValueSource(strings = {"execute", "after", "every"})
    void an_error_stops_the_member_and_a_removed_tenant_does_not(String way) {
        var failed = new CompletableFuture<Throwable>();
        var thread = new TickingThread(Threads.named("tasks"));
        var scheduler = new TaskScheduler(thread, () -> 0, failed::complete);
        var error = new OutOfMemoryError("no direct memory");
        Runnable task =
                () -> {
                    throw error;
                };
        try {
            scheduler.execute(
                    () -> {
                        throw EtcdError.TENANT_GONE.exception();
                    });

            switch (way) {
                case "execute" -> scheduler.execute(task);
                case "after" -> scheduler.after(1, task);
                default -> scheduler.every(1, task);
            }

            assertThat(failed).succeedsWithin(Duration.ofMinutes(1)).isSameAs(error);
        } finally {
            thread.shutdownNow();
        }
    }
}
