package io.metastore.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodeStartTest {
    @ParameterizedTest
    @CsvSource({"false,5", "true,30"})
    void a_member_with_a_leader_waits_longer_before_it_listens(boolean leader, int seconds) {
        var looks = new AtomicInteger();

        assertThatThrownBy(
                        () ->
                                NodeStart.await(
                                        new CompletableFuture<>(),
                                        () -> looks.incrementAndGet() > 0 && leader,
                                        TimeUnit.MILLISECONDS))
                .isInstanceOf(TimeoutException.class);
        assertThat(looks).hasValue(seconds);
    }
}
