package io.metastore.connection;

import io.metastore.jdk.Background;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2CodecUtil;
import java.util.concurrent.TimeUnit;

/**
 * Answers the ping with which Go's gRPC sizes its window a little later. That client makes room for
 * twice what arrives until the answer, and only while its rate sets a record. One prompt answer
 * leaves it with a small window for good, and its watches fall behind as soon as a busy machine
 * makes round trips longer. The client also pings less often this way. Event loop.
 */
final class LateWindowProbe extends ChannelOutboundHandlerAdapter {
    static final int DELAY_MILLIS = 100;

    private static final ByteBuf ANSWER =
            Unpooled.wrappedBuffer(
                    ByteBufUtil.decodeHexDump("000008060100000000" + "02041010090e0707"));

    /** What is missing of the present frame. A value may look like the answer. */
    private int missingBytes;

    private boolean holds;

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the promise has the result
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof ByteBuf bytes && bytes.isReadable()) {
            if (missingBytes == 0 && !holds && ByteBufUtil.equals(bytes, ANSWER)) {
                holds = true;
                Runnable late = () -> answer(context, bytes, promise);
                context.executor()
                        .schedule(Background.logged(late), DELAY_MILLIS, TimeUnit.MILLISECONDS);
                return;
            }
            if (missingBytes == 0) {
                missingBytes =
                        Http2CodecUtil.FRAME_HEADER_LENGTH
                                + bytes.getUnsignedMedium(bytes.readerIndex());
            }
            missingBytes -= bytes.readableBytes();
        }
        context.write(message, promise);
    }

    private void answer(ChannelHandlerContext context, ByteBuf bytes, ChannelPromise promise) {
        holds = false;
        var _ = context.writeAndFlush(bytes, promise);
    }
}
