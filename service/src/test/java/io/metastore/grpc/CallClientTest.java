package io.metastore.grpc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.auth.AuthState;
import io.metastore.grpc.Calls.CallClient;
import io.metastore.grpc.interceptor.Presented;
import io.metastore.node.access.AuditTrail;
import io.metastore.node.access.Caller;
import io.metastore.node.access.Callers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

final class CallClientTest {
    private static final Callers CALLERS =
            new Callers(
                    new Caller.Rules(
                            () -> AuthState.OFF,
                            (lease, from) -> null,
                            executor -> CompletableFuture.completedFuture(null)),
                    (credentials, origin, executor) -> new CompletableFuture<>(),
                    AuditTrail.OFF);

    @Test
    void a_fault_ends_only_the_call_that_meets_it() {
        CompletionStage<String> response =
                new CallClient(CALLERS, Presented.NOTHING, Runnable::run)
                        .call(
                                caller -> {
                                    throw new IllegalStateException("a fault");
                                });

        assertThatThrownBy(() -> response.toCompletableFuture().join())
                .hasRootCauseMessage("a fault");
    }
}
