package io.metastore.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.Eventually;
import io.metastore.grpc.GrpcFixture;
import io.metastore.http.HttpFixture;
import io.metastore.message.VertxInternals;
import io.metastore.node.limits.MessageMemory;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClientPipelineTest {
    /** Stands where the socket is. */
    private static final class CountedFlushes extends ChannelOutboundHandlerAdapter {
        private int count;

        @Override
        public void flush(ChannelHandlerContext context) {
            count++;
            context.flush();
        }
    }

    private final CountedFlushes flushes = new CountedFlushes();
    private final ClientConnections clients =
            PreparedConnections.clients(PreparedConnections.limits(10));
    private final EmbeddedChannel channel =
            PreparedConnections.accept(
                    clients, flushes, Http2FrameCodecBuilder.forServer().build());

    private void passTheTimeForTheStart() {
        channel.advanceTimeBy(PreparedConnections.START_MILLIS_MAX, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        channel.runPendingTasks();
    }

    @Test
    void a_connection_without_a_request_is_closed() {
        passTheTimeForTheStart();

        assertThat(channel.isOpen()).isFalse();
        assertThat(clients.refusals(ClientLimit.START_TIME)).isEqualTo(1);
    }

    @Test
    void frames_that_tls_delivers_after_the_read_keep_the_connection() {
        channel.pipeline().context(ClientPipeline.class).fireChannelRead(Frames.start());

        passTheTimeForTheStart();

        assertThat(channel.isOpen()).isTrue();
        assertThat(channel.pipeline().get(Http2Guard.class)).isNotNull();
    }

    @ParameterizedTest
    @CsvSource({
        "HTTP_2, false, ReadGate Http2Guard LateWindowProbe FullChannel VertxHttp2ConnectionHandler DeferredFlush",
        "HTTP_2, true, ReadGate Http2Guard LateWindowProbe FullChannel VertxHttp2ConnectionHandler DeferredFlush",
        "HTTP_1_1, false, CountedWrites VertxHttpRequestDecoder VertxHttpResponseEncoder Http1Requests VertxHandler"
    })
    void the_handlers_stand_as_the_diagram_says(
            HttpVersion version, boolean upgrade, String handlers) throws Exception {
        try (var server = new HttpFixture(ClientPipelineTest::showHandlers)) {
            HttpClient client = client(server, version, upgrade);
            for (int i = 0; i < 2; i++) {
                get(client);
            }

            assertThat(get(client)).isEqualTo(handlers);
        }
    }

    @Test
    void a_body_that_looks_like_empty_messages_of_grpc_takes_memory() throws Exception {
        MessageMemory memory = PreparedConnections.ampleMemory();
        try (var server =
                new HttpFixture(
                        router -> {
                            PreparedConnections.on(router, memory);
                            router.route().handler(routing -> routing.request().resume());
                        })) {
            var request =
                    GrpcFixture.await(
                            client(server, HttpVersion.HTTP_2, false).request(HttpMethod.PUT, "/"));

            request.setChunked(true).write(Buffer.buffer(new byte[5_000]));

            Eventually.until("the body counts", () -> memory.usedBytes() == 2 * 5_000);
        }
    }

    private static void showHandlers(Router router) {
        PreparedConnections.on(router);
        router.route()
                .handler(
                        routing ->
                                routing.end(handlers(VertxInternals.channel(routing.request()))));
    }

    private static String handlers(Channel channel) {
        return channel.pipeline().toMap().values().stream()
                .map(handler -> handler.getClass().getSimpleName())
                .filter(name -> !name.startsWith("WebSocket"))
                .collect(Collectors.joining(" "));
    }

    private static HttpClient client(HttpFixture server, HttpVersion version, boolean upgrade) {
        return server.vertx()
                .createHttpClient(
                        new HttpClientOptions()
                                .setProtocolVersion(version)
                                .setMaxPoolSize(1)
                                .setHttp2ClearTextUpgrade(upgrade)
                                .setDefaultHost("127.0.0.1")
                                .setDefaultPort(server.port()));
    }

    private static String get(HttpClient client) {
        return GrpcFixture.await(
                        client.request(HttpMethod.GET, "/")
                                .compose(
                                        request ->
                                                request.send().compose(HttpClientResponse::body)))
                .toString();
    }

    private int flushesOfThreeAnswers() {
        flushes.count = 0;
        channel.eventLoop()
                .execute(
                        () -> {
                            channel.pipeline().flush();
                            channel.pipeline().flush();
                            channel.pipeline().flush();
                        });
        channel.runPendingTasks();
        return flushes.count;
    }

    @Test
    void answers_of_one_turn_of_the_event_loop_leave_together() {
        assertThat(flushesOfThreeAnswers()).isEqualTo(3);
        channel.writeInbound(Frames.start());
        assertThat(flushesOfThreeAnswers()).isEqualTo(1);
    }

    @Test
    void the_failure_of_one_stream_is_not_one_of_the_connection() {
        channel.writeInbound(Frames.start());

        channel.pipeline()
                .fireExceptionCaught(
                        Http2Exception.streamError(1, Http2Error.CANCEL, "stream closed"));
        assertThatCode(channel::checkException).doesNotThrowAnyException();

        var failure = new IOException("reset by peer");
        channel.pipeline().fireExceptionCaught(failure);
        assertThatThrownBy(channel::checkException).isSameAs(failure);
    }
}
