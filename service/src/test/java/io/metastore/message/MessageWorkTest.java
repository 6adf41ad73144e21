package io.metastore.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.Eventually;
import io.metastore.node.kv.AmpleMemory;
import io.metastore.node.limits.MessageMemory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class MessageWorkTest {
    private static final int PATIENCE_SECONDS = 120;

    private final MessageMemory memory = AmpleMemory.create();
    private final MessageWork work = new MessageWork(memory::open, 1);
    private final List<String> done = new CopyOnWriteArrayList<>();

    private CompletableFuture<Boolean> message(String client) {
        return work.call(client, 1_000, () -> done.add(client)).toCompletableFuture();
    }

    @Test
    void a_client_with_many_messages_does_not_delay_the_others() {
        var free = new CountDownLatch(1);
        var begun = new CountDownLatch(1);
        var first =
                work.call(
                        "busy",
                        1_000,
                        () -> {
                            begun.countDown();
                            return free.await(PATIENCE_SECONDS, TimeUnit.SECONDS);
                        });
        Eventually.await(begun);
        var middle = message("busy");
        var last = message("busy");
        var other = message("other");
        assertThat(memory.usedBytes()).isEqualTo(4_000);
        free.countDown();

        CompletableFuture.allOf(first.toCompletableFuture(), middle, last, other)
                .orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
                .join();

        assertThat(done).containsExactly("busy", "other", "busy");
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void a_message_that_is_none_releases_its_memory() {
        var failed =
                work.call(
                                "client",
                                1_000,
                                () -> {
                                    throw new IllegalStateException("no message");
                                })
                        .toCompletableFuture()
                        .orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS);

        assertThatThrownBy(failed::join).hasRootCauseMessage("no message");
        assertThat(memory.usedBytes()).isZero();
    }
}
