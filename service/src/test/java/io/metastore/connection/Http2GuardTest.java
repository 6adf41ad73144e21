package io.metastore.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class Http2GuardTest {
    private static final int FLOOD_SECONDS_MAX = 20;
    private static final int RESPONSES = 5_000;

    /** What keeps a server busy without being a request. */
    enum Flood {
        PINGS(20_000, number -> Frames.ping()),
        WINDOW_UPDATES(2_000, number -> Frames.windowUpdate(0)),
        WINDOW_UPDATES_OF_A_CLOSED_CALL(2_000, number -> Frames.windowUpdate(1)),
        CALLS_GIVEN_UP_AT_ONCE(
                1_000,
                number ->
                        Frames.times(
                                2,
                                part ->
                                        part == 0
                                                ? Frames.call(2 * number + 3)
                                                : Frames.reset(2 * number + 3)));

        private final int perSecond;
        private final IntFunction<ByteBuf> frame;

        Flood(int perSecond, IntFunction<ByteBuf> frame) {
            this.perSecond = perSecond;
            this.frame = frame;
        }
    }

    private long nowNanos;
    private final ClientConnections clients =
            PreparedConnections.clients(PreparedConnections.ampleMemory(), () -> nowNanos);
    private final Http2FrameCodec http2 =
            Http2FrameCodecBuilder.forServer()
                    .decoderEnforceMaxRstFramesPerWindow(Integer.MAX_VALUE, 1)
                    .encoderEnforceMaxRstFramesPerWindow(Integer.MAX_VALUE, 1)
                    .build();
    private final EmbeddedChannel channel = PreparedConnections.accept(clients, http2);

    @BeforeEach
    void start() {
        channel.writeInbound(Frames.start());
        channel.writeInbound(Frames.call(1), Frames.reset(1));
        assertThat(channel.pipeline().get(Http2Guard.class)).isNotNull();
        channel.releaseInbound();
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
        assertThat(clients.openCalls()).isZero();
    }

    private void pass(long seconds) {
        nowNanos += TimeUnit.SECONDS.toNanos(seconds);
        channel.advanceTimeBy(seconds, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void a_client_that_does_not_stop_is_read_less_often_and_then_disconnected(Flood flood) {
        int pauses = 0;
        for (int second = 0; channel.isOpen(); second++) {
            assertThat(second).isLessThan(FLOOD_SECONDS_MAX);
            channel.writeInbound(Frames.times(flood.perSecond, flood.frame));
            pauses += channel.config().isAutoRead() ? 0 : 1;
            pass(1);
        }
        assertThat(pauses).isGreaterThan(5);
        assertThat(clients.refusals(ClientLimit.OVERHEAD)).isEqualTo(1);
        assertThat(lastFrame()).endsWith("too_many_pings");
    }

    /** etcd's client pings after each response to measure the bandwidth, and resets its streams. */
    @Test
    void a_client_that_pings_and_resets_after_each_response_is_not_slowed_down() {
        for (int stream = 3; stream < 2 * RESPONSES; stream += 2) {
            channel.writeInbound(Frames.call(stream));
            answer();
            channel.writeInbound(Frames.ping(), Frames.reset(stream));
            channel.releaseOutbound();
        }
        assertThat(channel.config().isAutoRead()).isTrue();
    }

    /** The client has sent them before it hears that its request is too large. */
    @Test
    void the_rest_of_a_refused_request_does_not_count() {
        channel.writeInbound(Frames.call(3));
        channel.writeInbound(Frames.reset(3));
        for (int sent = 0; sent < 2 << 20; sent += 16 << 10) {
            channel.writeInbound(Frames.data(3, 16 << 10));
        }
        assertThat(channel.config().isAutoRead()).isTrue();
        assertThat(channel.isOpen()).isTrue();
    }

    @Test
    void a_silent_client_is_pinged_and_disconnected_if_it_does_not_respond() {
        var pinging =
                new ClientConnections(
                        PreparedConnections.limits(10),
                        new SilenceLimits(10_000, 1_000),
                        PreparedConnections::ampleMemory,
                        () -> 0);
        var client =
                PreparedConnections.accept(pinging, Http2FrameCodecBuilder.forServer().build());
        client.writeInbound(Frames.start());

        client.writeInbound(Frames.windowUpdate(0));
        assertThat(pingsWithin(client, 10)).as("pings of a client that talks").isZero();
        assertThat(pingsWithin(client, 10)).isEqualTo(1);
        client.writeInbound(Frames.windowUpdate(0));
        assertThat(pingsWithin(client, 1)).isZero();
        assertThat(pingsWithin(client, 10)).isEqualTo(1);
        assertThat(client.isOpen()).isTrue();

        assertThat(pingsWithin(client, 1)).isZero();
        assertThat(client.isOpen()).isFalse();
        client.finishAndReleaseAll();
    }

    private static long pingsWithin(EmbeddedChannel client, long seconds) {
        client.releaseOutbound();
        client.advanceTimeBy(seconds, TimeUnit.SECONDS);
        client.runScheduledPendingTasks();
        return client.outboundMessages().stream().filter(Frames.ping()::equals).count();
    }

    private void answer() {
        Object received = channel.readInbound();
        while (!(received instanceof Http2HeadersFrame)) {
            received = channel.readInbound();
        }
        Http2HeadersFrame call = (Http2HeadersFrame) received;
        var headers = new DefaultHttp2Headers().status("200").set("response", "of some bytes");
        channel.writeOutbound(new DefaultHttp2HeadersFrame(headers).stream(call.stream()));
    }

    private String lastFrame() {
        String last = "";
        for (ByteBuf frame = channel.readOutbound();
                frame != null;
                frame = channel.readOutbound()) {
            last = frame.isReadable() ? frame.toString(StandardCharsets.ISO_8859_1) : last;
            frame.release();
        }
        return last;
    }
}
