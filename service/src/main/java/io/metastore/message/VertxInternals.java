package io.metastore.message;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.impl.HttpServerRequestInternal;
import io.vertx.core.http.impl.HttpServerRequestWrapper;
import io.vertx.core.impl.ContextInternal;
import io.vertx.core.impl.VertxInternal;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.impl.RoutingContextDecorator;
import io.vertx.ext.web.impl.RoutingContextInternal;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;

/** The only class that knows Vert.x's internal types, which change with its major versions. */
public final class VertxInternals {
    private VertxInternals() {}

    public static Channel channel(HttpServerRequest request) {
        return transport(request).channel();
    }

    /** Breaks off a request: its stream with HTTP/2, otherwise the whole connection. */
    public static void cutOff(HttpServerRequest request) {
        if (request.version() == HttpVersion.HTTP_2) {
            request.response().reset();
        } else {
            request.connection().close();
        }
    }

    /** Where Vert.x's own handler stands in the pipeline. */
    public static ChannelHandlerContext transport(HttpServerRequest request) {
        return ((ConnectionBase) request.connection()).channelHandlerContext();
    }

    /** The address that the requests of a new connection report. */
    public static void setRemoteAddress(Channel channel, InetSocketAddress client) {
        channel.attr(ConnectionBase.REMOTE_ADDRESS_OVERRIDE)
                .set(SocketAddress.inetSocketAddress(client));
    }

    /** The context of the request's connection. Any thread. */
    public static Context context(HttpServerRequest request) {
        return ((ConnectionBase) request.connection()).getContext();
    }

    /**
     * Passes a request through all routes once more, in a form that may be paused and resumed. Over
     * HTTP/2, Vert.x forbids both once the body has been read.
     */
    public static void routeAgain(RoutingContext routing) {
        HttpServerRequest read =
                new HttpServerRequestWrapper((HttpServerRequestInternal) routing.request()) {
                    @Override
                    public HttpServerRequest pause() {
                        return this;
                    }

                    @Override
                    public HttpServerRequest resume() {
                        return this;
                    }
                };
        RoutingContext again =
                new RoutingContextDecorator(
                        routing.currentRoute(), (RoutingContextInternal) routing) {
                    @Override
                    public HttpServerRequest request() {
                        return read;
                    }
                };
        ((RoutingContextInternal) routing).currentRouter().handleContext(again);
    }

    /** The event loop that calls this. It is the same object for all its requests. */
    public static EventLoop eventLoop() {
        if (Vertx.currentContext() instanceof ContextInternal context) {
            return context.nettyEventLoop();
        }
        throw new IllegalStateException("not on an event loop: " + Thread.currentThread());
    }

    /** The threads of all connections of clients. */
    public static Iterable<? extends Executor> eventLoops(Vertx vertx) {
        return ((VertxInternal) vertx).getEventLoopGroup();
    }
}
