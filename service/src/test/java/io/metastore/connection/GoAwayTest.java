package io.metastore.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GoAwayTest {
    private static final String GO_AWAY = "000008070000000000";

    private final Http2ConnectionHandler http2 =
            new Http2ConnectionHandlerBuilder()
                    .server(true)
                    .frameListener(new Http2FrameAdapter())
                    .build();
    private final ClientConnections clients = PreparedConnections.clients();
    private final EmbeddedChannel channel = PreparedConnections.accept(clients, http2);

    GoAwayTest() {
        channel.freezeTime();
        clients.begun.add(channel);
        channel.writeInbound(Frames.start());
    }

    @Test
    void a_call_that_crosses_the_notice_is_among_those_that_are_served() {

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

    @Test
    void a_client_that_goes_on_calling_gets_the_second_notice_anyway() {
        var _ = clients.dismiss(60_000);
        for (int call : new int[] {1, 3}) {
            channel.runPendingTasks();
            channel.writeInbound(Frames.call(call));
            channel.advanceTimeBy(GoAway.QUIET_MILLIS, TimeUnit.MILLISECONDS);
        }

        assertThat(sent(channel)).endsWith(GO_AWAY + "00000003" + "00000000");
    }

    @ParameterizedTest
    @CsvSource({"false,2000", "true,100"})
    void an_idle_connection_is_closed_after_the_quiet_time(boolean quickly, long millis) {
        var _ = quickly ? clients.dismissQuickly(60_000) : clients.dismiss(60_000);
        channel.runPendingTasks();

        channel.advanceTimeBy(millis - 1, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
        assertThat(channel.isOpen()).isTrue();

        channel.advanceTimeBy(1, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
        assertThat(channel.isOpen()).isFalse();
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
