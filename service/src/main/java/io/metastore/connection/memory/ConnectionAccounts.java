package io.metastore.connection.memory;

import io.metastore.node.kv.MessageMemory;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.vertx.core.Handler;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;

/**
 * Starts to count the message memory of each client connection with its first request. Event loop.
 */
@Singleton
public final class ConnectionAccounts implements Handler<RoutingContext> {
    /** Resolved with the first request, because the routes exist before the node. */
    private final Provider<MessageMemory> memory;

    public ConnectionAccounts(Provider<MessageMemory> memory) {
        this.memory = memory;
    }

    /** Every router needs this, also that of an address with few routes. */
    @Override
    public void handle(RoutingContext routing) {
        if (routing.request().connection() instanceof ConnectionBase connection) {
            open(connection.channelHandlerContext());
        }
        routing.next();
    }

    /** Starts counting for a connection, unless it has an account already. */
    private void open(ChannelHandlerContext transport) {
        Channel channel = transport.channel();
        if (ConnectionAccount.of(channel) != null) {
            return;
        }
        ConnectionAccount account = ConnectionAccount.open(memory.get(), channel);
        ChannelPipeline pipeline = channel.pipeline();
        Http2ConnectionHandler streams = pipeline.get(Http2ConnectionHandler.class);
        if (streams == null) {
            pipeline.addFirst(new CountedWrites(account));
            pipeline.addBefore(transport.name(), null, new CountedBody(account));
        } else {
            CountedFlow.on(streams.connection(), account);
            CountedRequests.on(streams, account);
        }
    }
}
