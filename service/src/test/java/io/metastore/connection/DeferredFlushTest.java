package io.metastore.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class DeferredFlushTest {
    private static final int FRAME_HEADER_BYTES = 9;
    private static final List<String> TYPES = List.of("DATA", "HEADERS", "PRIORITY", "RST_STREAM");

    private final Http2ConnectionHandler http2 =
            new Http2ConnectionHandlerBuilder().frameListener(new Http2FrameAdapter()).build();
    private final EmbeddedChannel channel = new EmbeddedChannel(http2);
    private final ChannelHandlerContext transport = channel.pipeline().context(http2);

    @BeforeEach
    void open_two_calls() {
        channel.writeInbound(Frames.start(), Frames.call(1), Frames.call(3));
        channel.pipeline().addLast(new DeferredFlush(http2));
        channel.releaseOutbound();
    }

    @Test
    void the_data_of_one_call_does_not_end_up_inside_the_headers_of_another() {
        inOneTurn(
                () -> {
                    var unused = data(1, "an event");
                    channel.pipeline().flush();
                    nextWriteFillsTheChannel();
                    unused = headers(3);
                });

        assertThat(frames()).containsExactly("HEADERS 3", "DATA 1 an event");
    }

    @Test
    void the_listener_of_an_earlier_write_does_not_write_into_a_message() {
        inOneTurn(
                () -> {
                    headers(3).addListener(sent -> reset(3));
                    channel.pipeline().flush();
                    var _ = data(1, "the previous value");
                    nextWriteFillsTheChannel();
                    writeWhatFlowControlHolds();
                });

        assertThat(frames())
                .containsExactly("HEADERS 3", "DATA 1 the previous value", "RST_STREAM 3");
    }

    @Test
    void no_listener_runs_inside_a_writer_however_much_it_writes() {
        List<String> order = new ArrayList<>();
        inOneTurn(
                () -> {
                    headers(1).addListener(sent -> order.add("listener"));
                    for (int i = 0; i < 4 * DeferredFlush.HELD_WRITES_MAX; i++) {
                        var _ = data(1, "x");
                        channel.pipeline().flush();
                    }
                    order.add("writer");
                });

        assertThat(order).containsExactly("writer", "listener");
    }

    @Test
    void a_writer_in_a_loop_is_stopped_before_it_has_filled_a_large_window() {
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(1_000, 1_000));
        var flow = http2.encoder().flowController();
        List<ChannelFuture> writes = new ArrayList<>();
        inOneTurn(
                () -> {
                    while (flow.isWritable(http2.connection().stream(1))) {
                        writes.add(data(1, "ten bytes."));
                        channel.pipeline().flush();
                    }
                });

        assertThat(writes).hasSize(DeferredFlush.HELD_WRITES_MAX);
    }

    @Test
    void what_was_written_is_sent_before_the_connection_closes() {
        http2.gracefulShutdownTimeoutMillis(-1);
        inOneTurn(
                () -> {
                    var unused = data(1, "the last response");
                    channel.pipeline().flush();
                    unused = channel.pipeline().close();
                });

        assertThat(frames()).containsExactly("DATA 1 the last response", "type 7 0");
    }

    /** Outside an operation of its own, this channel would run its tasks after every write. */
    private void inOneTurn(Runnable writer) {
        channel.pipeline()
                .addLast(
                        new ChannelOutboundHandlerAdapter() {
                            @Override
                            public void read(ChannelHandlerContext context) {
                                context.pipeline().remove(this);
                                writer.run();
                            }
                        });
        channel.read();
        channel.runPendingTasks();
        channel.checkException();
    }

    private void nextWriteFillsTheChannel() {
        int unsent = (int) channel.unsafe().outboundBuffer().totalPendingWriteBytes();
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(unsent + 1, unsent + 1));
    }

    /** Vert.x does so when a response ends, and when its stream is full. */
    private void writeWhatFlowControlHolds() {
        try {
            http2.encoder().flowController().writePendingBytes();
        } catch (Http2Exception e) {
            throw new AssertionError(e);
        }
    }

    private ChannelFuture headers(int stream) {
        var headers = new DefaultHttp2Headers().status("200");
        return http2.encoder()
                .writeHeaders(transport, stream, headers, 0, false, transport.newPromise());
    }

    private ChannelFuture data(int stream, String text) {
        ByteBuf bytes = Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII);
        return http2.encoder()
                .writeData(transport, stream, bytes, 0, false, transport.newPromise());
    }

    private void reset(int stream) {
        var _ = http2.encoder().writeRstStream(transport, stream, 0, transport.newPromise());
        channel.pipeline().flush();
    }

    /** The frames as a client reads them. */
    private List<String> frames() {
        ByteBuf wire = Unpooled.buffer();
        channel.outboundMessages().forEach(sent -> wire.writeBytes((ByteBuf) sent));
        channel.releaseOutbound();
        List<String> frames = new ArrayList<>();
        while (wire.readableBytes() >= FRAME_HEADER_BYTES) {
            int length = wire.readUnsignedMedium();
            int type = wire.readUnsignedByte();
            int stream = wire.skipBytes(1).readInt();
            ByteBuf payload = wire.readSlice(Math.min(length, wire.readableBytes()));
            String name = type < TYPES.size() ? TYPES.get(type) : "type " + type;
            String text = type == 0 ? " " + payload.toString(StandardCharsets.US_ASCII) : "";
            frames.add(name + " " + stream + text);
        }
        assertThat(wire.readableBytes()).as("bytes after %s", frames).isZero();
        return frames;
    }
}
