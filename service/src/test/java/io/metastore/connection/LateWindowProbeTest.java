package io.metastore.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class LateWindowProbeTest {
    private static final String ANSWER = ByteBufUtil.hexDump(Frames.windowProbe(true));

    private final EmbeddedChannel channel =
            PreparedConnections.accept(
                    PreparedConnections.clients(), Http2FrameCodecBuilder.forServer().build());

    @BeforeEach
    void start() {
        channel.writeInbound(Frames.start());
        channel.writeInbound(Frames.call(1));
        assertThat(sent()).isNotEmpty();
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    @Test
    void each_probe_is_answered_after_the_delay() {
        for (int i = 0; i < 2; i++) {
            channel.writeInbound(Frames.windowProbe(false));
            assertThat(sent()).isEmpty();

            channel.advanceTimeBy(LateWindowProbe.DELAY_MILLIS, TimeUnit.MILLISECONDS);

            assertThat(sent()).isEqualTo(ANSWER);
        }
    }

    @Test
    void other_pings_and_further_probes_are_answered_at_once() {
        channel.writeInbound(Frames.windowProbe(false), Frames.windowProbe(false));
        assertThat(sent()).isEqualTo(ANSWER);

        channel.writeInbound(Frames.ping());

        assertThat(sent()).hasSameSizeAs(ANSWER).isNotEqualTo(ANSWER);
    }

    @Test
    void data_that_looks_like_the_answer_keeps_its_place() {
        var transport = channel.pipeline().context(Http2ConnectionHandler.class);
        var http2 = (Http2ConnectionHandler) transport.handler();

        var _ =
                http2.encoder()
                        .writeData(
                                transport,
                                1,
                                Frames.windowProbe(true),
                                0,
                                false,
                                transport.newPromise());
        channel.flush();

        assertThat(sent()).isEqualTo("000011000000000001" + ANSWER);
    }

    private String sent() {
        channel.runPendingTasks();
        var hex = new StringBuilder();
        for (ByteBuf next = channel.readOutbound(); next != null; next = channel.readOutbound()) {
            hex.append(ByteBufUtil.hexDump(next));
            next.release();
        }
        return hex.toString();
    }
}
