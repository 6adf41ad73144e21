package io.metastore.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.auth.AuthState;
import io.metastore.grpc.Calls.CallClient;
import io.metastore.grpc.interceptor.Presented;
import io.metastore.node.access.AuditTrail;
import io.metastore.node.access.Caller;
import io.metastore.node.access.Callers;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CallClientTest {
    private static final Callers CALLERS =
            new Callers(
                    new Caller.Rules(
                            () -> AuthState.OFF,
                            (lease, from) -> null,
                            executor -> CompletableFuture.completedFuture(null)),
                    (credentials, origin, executor) -> new CompletableFuture<>(),
                    AuditTrail.OFF);

    private final EventLoop loop = new DefaultEventLoop();

    @AfterEach
    void stop() {
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_outcome_of_work_on_another_thread_arrives_on_the_event_loop(boolean fails) {
        var work = new CompletableFuture<String>();
        CompletionStage<Boolean> onLoop =
                new CallClient(CALLERS, Presented.NOTHING, loop)
                        .call(caller -> work)
                        .handle((response, failure) -> loop.inEventLoop());

        if (fails) {
            work.completeExceptionally(new IllegalStateException("a failure"));
        } else {
            work.complete("a response");
        }

        assertThat(onLoop.toCompletableFuture().join()).isTrue();
    }

    @Test
    void a_fault_ends_only_the_call_that_meets_it() {
        CompletionStage<String> response =
                new CallClient(CALLERS, Presented.NOTHING, loop)
                        .call(
                                caller -> {
                                    throw new IllegalStateException("a fault");
                                });

        assertThatThrownBy(() -> response.toCompletableFuture().join())
                .hasRootCauseMessage("a fault");
    }
}
