package io.metastore.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.CoalescingBufferQueue;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Go's gRPC enlarges its windows while a call waits for room, and then has nothing more to say. */
final class WindowGrowthTest {
    private static final int WINDOW_BYTES = 1 << 20;

    private final Http2ConnectionHandler http2 =
            new Http2ConnectionHandlerBuilder().frameListener(new Http2FrameAdapter()).build();
    private final EmbeddedChannel channel =
            PreparedConnections.accept(PreparedConnections.clients(), new QueueOfTls(), http2);

    /** What the call has heard: whether it may write. */
    private final List<Boolean> heard = new ArrayList<>();

    @BeforeEach
    void open_a_call() {
        var flow = http2.encoder().flowController();
        flow.listener(stream -> heard.add(flow.isWritable(stream)));
        channel.writeInbound(Frames.start(), Frames.call(1));
        heard.clear();
    }

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    @ParameterizedTest
    @ValueSource(ints = {70_000, 132_000, 140_000, 160_000, 200_000, 300_000})
    void the_call_hears_of_the_room_also_if_its_data_fills_the_channel_for_a_moment(int bytes) {
        write(bytes);

        growWindowsTo(WINDOW_BYTES);

        assertThat(heard).containsExactly(false, true);
    }

    @Test
    void it_goes_on_waiting_if_the_new_window_is_still_too_small() {
        write(140_000);

        growWindowsTo(139_999);

        assertThat(heard).containsExactly(false);
    }

    private void write(int bytes) {
        ChannelHandlerContext transport = channel.pipeline().context(http2);
        ByteBuf data = Unpooled.wrappedBuffer(new byte[bytes]);
        var _ = http2.encoder().writeData(transport, 1, data, 0, false, channel.newPromise());
        channel.flush();
        channel.runPendingTasks();
    }

    private void growWindowsTo(int bytes) {
        channel.writeInbound(Frames.windowUpdate(0, WINDOW_BYTES), Frames.streamWindows(bytes));
        channel.runPendingTasks();
    }

    /** Holds data until a flush, in the queue that TLS uses. It tells of a full channel later. */
    private static final class QueueOfTls extends ChannelOutboundHandlerAdapter {
        private CoalescingBufferQueue queue;

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            queue = new CoalescingBufferQueue(context.channel(), 4, true);
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            queue.add((ByteBuf) message, promise);
        }

        @Override
        public void flush(ChannelHandlerContext context) {
            queue.writeAndRemoveAll(context);
            context.flush();
        }
    }
}
