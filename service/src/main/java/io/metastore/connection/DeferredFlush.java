package io.metastore.connection;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;

/**
 * Flushes an HTTP/2 connection once for each turn of the event loop, in a task of its own.
 *
 * <p>A flush writes the data that flow control has held back, and runs the listeners of earlier
 * writes, which write in turn. It must therefore never run inside a write: the transport writes the
 * header and the payload of a frame separately, and other frames would end up between them. Netty's
 * {@code FlushConsolidationHandler} does so when a write makes the channel unwritable. Event loop.
 */
final class DeferredFlush extends ChannelOutboundHandlerAdapter {
    /**
     * After this many requests for a flush, the data that flow control holds moves on to the
     * channel. Only there does it make the channel unwritable, which stops a call that writes in a
     * loop to a client with a huge window.
     */
    static final int HELD_WRITES_MAX = 256;

    private final Http2ConnectionHandler http2;
    private int requests;

    DeferredFlush(Http2ConnectionHandler http2) {
        this.http2 = http2;
    }

    @Override
    public void flush(ChannelHandlerContext context) throws Http2Exception {
        requests++;
        if (requests == 1) {
            context.executor().execute(() -> flushIfRequested(context));
        } else if (requests % HELD_WRITES_MAX == 0) {
            http2.encoder().flowController().writePendingBytes();
        }
    }

    @Override
    public void close(ChannelHandlerContext context, ChannelPromise closed) {
        flushIfRequested(context);
        var _ = context.close(closed);
    }

    private void flushIfRequested(ChannelHandlerContext context) {
        if (requests > 0) {
            requests = 0;
            context.flush();
        }
    }
}
