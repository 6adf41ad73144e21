package io.metastore.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class GoAwayTest {
    private static final String GO_AWAY = "000008070000000000";

    @Test
    void a_call_that_crosses_the_notice_is_among_those_that_are_served() {
        var http2 =
                new Http2ConnectionHandlerBuilder()
                        .server(true)
                        .frameListener(new Http2FrameAdapter())
                        .build();
        var clients = PreparedConnections.clients();
        EmbeddedChannel channel = PreparedConnections.accept(clients, http2);
        clients.begun.add(channel);
        channel.writeInbound(Frames.start());

        var left = clients.dismiss(60_000);
        assertThat(sent(channel)).endsWith(GO_AWAY + "7fffffff" + "00000000");
        channel.writeInbound(Frames.call(1));
        channel.advanceTimeBy(GoAway.QUIET_MILLIS, TimeUnit.MILLISECONDS);
        assertThat(sent(channel)).as("while calls arrive").isEmpty();
        channel.advanceTimeBy(GoAway.QUIET_MILLIS, TimeUnit.MILLISECONDS);

        assertThat(sent(channel)).isEqualTo(GO_AWAY + "00000001" + "00000000");
        assertThat(left).isNotDone();
        assertThat(http2.connection().numActiveStreams()).isOne();
    }

    private static String sent(EmbeddedChannel channel) {
        channel.runPendingTasks();
        var hex = new StringBuilder();
        for (ByteBuf bytes = channel.readOutbound();
                bytes != null;
                bytes = channel.readOutbound()) {
            hex.append(ByteBufUtil.hexDump(bytes));
            bytes.release();
        }
        return hex.toString();
    }
}
