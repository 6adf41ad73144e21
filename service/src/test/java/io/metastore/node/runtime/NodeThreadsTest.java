package io.metastore.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.metastore.api.EtcdError;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class NodeThreadsTest {
    @Test
    void a_limit_that_is_practically_none_takes_no_memory() {
        assertThatCode(() -> new NodeThreads(1, Integer.MAX_VALUE).close())
                .doesNotThrowAnyException();
    }

    @Test
    void a_read_that_finds_no_place_is_refused_instead_of_running_on_the_event_loop() {
        var busy = new CompletableFuture<Void>();
        try (var threads = new NodeThreads(1, 1)) {
            for (int read = 0; read <= NodeThreads.WAITING_READS_MAX; read++) {
                threads.workers().execute(busy::join);
            }
            Throwable refusal = catchThrowable(() -> threads.workers().execute(() -> {}));
            busy.complete(null);

            assertThat(refusal).hasMessageContaining(EtcdError.TOO_MANY_REQUESTS.message());
        }
    }
}
