package io.metastore.connection;

import io.metastore.jdk.Background;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import java.util.concurrent.TimeUnit;

/**
 * Sends the client of an HTTP/2 connection away in two steps (RFC 9113, 6.8). The first notice asks
 * for no more calls, but those on their way are served. The second one names the last call. It
 * waits while more arrive, for at most twice the quiet time, because a later call fails, and its
 * data makes the transport close the connection with all others. Event loop.
 */
final class GoAway {
    /** After this time without a new call, the client has heard the first notice. */
    static final long QUIET_MILLIS = 2000;

    /** Enough for a client that is near and not overloaded. */
    static final long SHORT_QUIET_MILLIS = 100;

    /** For a client that ignores the first notice. */
    private static final int WAITS_MAX = 2;

    private final ChannelHandlerContext context;
    private final Http2ConnectionHandler http2;
    private final long quietMillis;
    private final Runnable afterwards;
    private int waits;

    private GoAway(ChannelHandlerContext context, long quietMillis, Runnable afterwards) {
        this.context = context;
        this.http2 = (Http2ConnectionHandler) context.handler();
        this.quietMillis = quietMillis;
        this.afterwards = afterwards;
    }

    /**
     * Returns false, and does nothing, if the connection has another protocol.
     *
     * @param afterwards runs after the second notice, unless the client has left by then
     */
    static boolean send(Channel channel, long quietMillis, Runnable afterwards) {
        ChannelHandlerContext context = channel.pipeline().context(Http2ConnectionHandler.class);
        if (context != null) {
            new GoAway(context, quietMillis, afterwards).begin();
        }
        return context != null;
    }

    private void begin() {
        if (!http2.connection().goAwaySent()) {
            notice(Integer.MAX_VALUE);
        }
        awaitQuiet();
    }

    private void awaitQuiet() {
        int lastCall = lastCall();
        var _ =
                context.executor()
                        .schedule(
                                Background.logged(() -> look(lastCall)),
                                quietMillis,
                                TimeUnit.MILLISECONDS);
    }

    private void look(int lastCallBefore) {
        if (lastCall() != lastCallBefore && ++waits < WAITS_MAX) {
            awaitQuiet();
        } else if (context.channel().isActive()) {
            notice(lastCall());
            afterwards.run();
        }
    }

    private int lastCall() {
        return http2.connection().remote().lastStreamCreated();
    }

    private void notice(int lastCall) {
        var _ =
                http2.goAway(
                        context,
                        lastCall,
                        Http2Error.NO_ERROR.code(),
                        Unpooled.EMPTY_BUFFER,
                        context.newPromise());
        context.flush();
    }
}
