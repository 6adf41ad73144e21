package io.metastore.tls.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class HandshakeThreadsTest {
    private static final int PATIENCE_SECONDS = 120;
    private static final int WAITING_MAX = 3;

    private final HandshakeThreads threads =
            new HandshakeThreads("handshakes", WAITING_MAX, () -> {}, 1);
    private final CountDownLatch free = new CountDownLatch(1);
    private final List<String> done = new CopyOnWriteArrayList<>();
    private final Executor first = threads.apply("10.0.0.1");

    @BeforeEach
    void occupy_the_only_thread() throws InterruptedException {
        var started = new CountDownLatch(1);
        first.execute(
                () -> {
                    started.countDown();
                    await(free);
                });
        await(started);
    }

    @AfterEach
    void release() {
        free.countDown();
    }

    private static void await(CountDownLatch latch) {
        try {
            assertThat(latch.await(PATIENCE_SECONDS, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void a_handshake_that_has_begun_goes_before_new_ones() {
        var end = new CountDownLatch(3);
        for (String name : List.of("second", "third")) {
            threads.apply("10.0.0.1").execute(() -> finish(name, end));
        }
        first.execute(() -> finish("first", end));

        free.countDown();

        await(end);
        assertThat(done).containsExactly("first", "second", "third");
    }

    private void finish(String name, CountDownLatch end) {
        done.add(name);
        end.countDown();
    }

    @Test
    void a_client_that_begins_many_handshakes_delays_no_other() {
        var end = new CountDownLatch(2);
        for (int i = 0; i < WAITING_MAX; i++) {
            threads.apply("10.0.0.1").execute(() -> finish("many", end));
        }
        threads.apply("10.0.0.2").execute(() -> finish("other", end));

        assertThatThrownBy(() -> threads.apply("10.0.0.1").execute(() -> {}))
                .isInstanceOf(RejectedExecutionException.class);
        free.countDown();

        await(end);
        assertThat(done).startsWith("many", "other");
    }

    @Test
    void a_handshake_that_has_begun_is_never_refused() {
        for (int i = 0; i < WAITING_MAX; i++) {
            threads.apply("10.0.0.1").execute(() -> {});
        }

        assertThatCode(() -> first.execute(() -> {})).doesNotThrowAnyException();
    }
}
