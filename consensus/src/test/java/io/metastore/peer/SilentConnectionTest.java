package io.metastore.peer;

import static io.metastore.peer.TestPeers.CLUSTER;
import static io.metastore.peer.TestPeers.ECHO;
import static io.metastore.peer.TestPeers.ONE;
import static io.metastore.peer.TestPeers.answer;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import io.metastore.Ports;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Connections that die without a word, as when a firewall forgets them. */
@Tag("real-time")
final class SilentConnectionTest {
    private static final int SLOW_MILLIS = 2_000;

    private static PeerTransport transport(int silenceMillis, int port) {
        var self = new PeerIdentity(CLUSTER, ONE);
        return TestPeers.transport(TestPeers.settings(self, silenceMillis), port);
    }

    @Test
    void a_connection_that_swallows_everything_is_replaced() throws IOException {
        int port = Ports.next();
        var handlers =
                new RequestHandlers().on(ECHO, (sender, request, answer) -> answer.send(request));
        try (PeerListener listener = TestPeers.listener(TestPeers.at(port), handlers);
                var way = new ForgetfulRouter(port);
                PeerTransport transport = transport(500, way.port())) {
            assertThat(answer(transport, "before")).isEqualTo("before");
            way.forgetConnections();

            assertThat(answer(transport, "after")).isEqualTo("after");
            assertThat(listener).isNotNull();
        }
    }

    /** Signs of life keep a connection open on which a request takes its time. */
    @Test
    void a_slow_answer_does_not_cost_the_connection() throws Exception {
        int port = Ports.next();
        var handlers =
                new RequestHandlers()
                        .on(
                                ECHO,
                                (sender, request, answer) ->
                                        CompletableFuture.delayedExecutor(
                                                        SLOW_MILLIS, TimeUnit.MILLISECONDS)
                                                .execute(
                                                        () -> answer.send(StringValue.of("slow"))));
        try (PeerListener listener = TestPeers.listener(TestPeers.at(port), handlers);
                PeerTransport transport = transport(SLOW_MILLIS - 500, port)) {
            assertThat(answer(transport, "x")).isEqualTo("slow");
            assertThat(listener).isNotNull();
        }
    }
}
