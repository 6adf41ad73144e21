package io.metastore.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2Settings;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class UnreadResponsesTest {
    private static final int PINGS = 50_000;

    private long nowNanos;
    private int readsSoFar;
    private final ClientConnections clients =
            PreparedConnections.clients(PreparedConnections.ampleMemory(), () -> nowNanos);

    /** Like a member, it allows more streams than Netty's default. */
    private final Http2FrameCodec http2 =
            Http2FrameCodecBuilder.forServer()
                    .initialSettings(
                            Http2Settings.defaultSettings().maxConcurrentStreams(Integer.MAX_VALUE))
                    .build();

    private final EmbeddedChannel channel = PreparedConnections.accept(clients, http2);
    private int calls;

    /** What arrives here makes the channel read. */
    private final class CountedReads extends ChannelOutboundHandlerAdapter {
        @Override
        public void read(ChannelHandlerContext context) {
            readsSoFar++;
            context.read();
        }
    }

    @BeforeEach
    void start() {
        channel.writeInbound(Frames.start());
        channel.pipeline().addFirst(new CountedReads());
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private void call(int times) {
        for (int i = 0; i < times; i++) {
            channel.writeInbound(Frames.call(2 * calls++ + 1));
        }
    }

    /** What happens when the client does not empty its socket, or does so again. */
    private void reads(boolean reads) {
        channel.unsafe().outboundBuffer().setUserDefinedWritability(1, reads);
        channel.runPendingTasks();
    }

    private boolean takesCalls() {
        return channel.config().isAutoRead();
    }

    @Test
    void a_client_with_many_calls_can_begin_more_only_while_it_reads() {
        call(ConnectionLimits.UNREAD_CALLS_MAX);
        reads(false);
        assertThat(takesCalls()).isTrue();

        call(1);
        assertThat(takesCalls()).isFalse();

        reads(true);
        assertThat(takesCalls()).isTrue();
        call(ConnectionLimits.UNREAD_CALLS_MAX);
        assertThat(takesCalls()).isTrue();
    }

    /** The connection reads again when both reasons for a pause have ended, and not before. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_flood_on_top_of_that_does_not_stop_the_connection_for_ever(boolean readsFirst) {
        call(ConnectionLimits.UNREAD_CALLS_MAX);
        reads(false);
        call(1);
        channel.writeInbound(Frames.times(PINGS, number -> Frames.ping()));
        List<Runnable> ends = List.of(() -> reads(true), this::endThePauseForTheFlood);

        readsSoFar = 0;
        ends.get(readsFirst ? 0 : 1).run();
        channel.read();
        assertThat(readsSoFar).isZero();
        ends.get(readsFirst ? 1 : 0).run();

        assertThat(readsSoFar).isPositive();
    }

    private void endThePauseForTheFlood() {
        nowNanos += TimeUnit.SECONDS.toNanos(2);
        channel.advanceTimeBy(2, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();
    }
}
