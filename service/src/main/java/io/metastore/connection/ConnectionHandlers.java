package io.metastore.connection;

import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;

/**
 * Adds missing features to the transport's handler of each HTTP/2 connection. Event loop.
 *
 * <ul>
 *   <li>All responses of one turn of the event loop are sent with one system call, and events of
 *       one stream share frames. The transport would flush after the headers, the message and the
 *       trailers of each call. See {@link DeferredFlush}.
 *   <li>The failure of a stream does not affect others, see {@link StreamErrors}.
 *   <li>Lost clients are detected, see {@link SilenceGuard} and {@link TcpProbes}.
 * </ul>
 */
@Singleton
public final class ConnectionHandlers implements Handler<RoutingContext> {
    /** The payload of a ping; any eight bytes. */
    private static final byte[] PING = new byte[Long.BYTES];

    private final SilenceLimits silence;

    ConnectionHandlers(SilenceLimits silence) {
        this.silence = silence;
    }

    @Override
    public void handle(RoutingContext routing) {
        HttpConnection connection = routing.request().connection();
        if (connection instanceof ConnectionBase base) {
            ChannelPipeline pipeline = base.channelHandlerContext().pipeline();
            TcpProbes.turnOn(pipeline.channel());
            if (prepare(pipeline) && silence.areOn()) {
                pipeline.addFirst(
                        new SilenceGuard(silence, () -> connection.ping(Buffer.buffer(PING))));
            }
        }
        routing.next();
    }

    /**
     * Called for each request, but prepares each connection only once.
     *
     * @return whether this is an HTTP/2 connection that had not been prepared yet
     */
    static boolean prepare(ChannelPipeline pipeline) {
        Http2ConnectionHandler http2 = pipeline.get(Http2ConnectionHandler.class);
        if (http2 == null || pipeline.get(DeferredFlush.class) != null) {
            return false;
        }
        String transport = pipeline.context(http2).name();
        pipeline.addAfter(transport, null, new DeferredFlush(http2));
        pipeline.addBefore(transport, null, StreamErrors.INSTANCE);
        return true;
    }
}
