package io.metastore.connection;

import io.metastore.node.limits.MessageMemory;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.vertx.ext.web.Router;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Lets servers and channels of tests treat their connections as a member does. */
public final class PreparedConnections {
    static final int START_MILLIS_MAX = 1_000;
    static final SilenceLimits NO_PINGS = new SilenceLimits(0, 0);

    private PreparedConnections() {}

    /** Must be called before routes are added. */
    public static void on(Router router) {
        on(router, ampleMemory());
    }

    static void on(Router router, MessageMemory memory) {
        router.route().handler(ClientPipeline.route(clients(memory, System::nanoTime)));
    }

    public static ClientConnections clients() {
        return clients(ampleMemory(), System::nanoTime);
    }

    static MessageMemory ampleMemory() {
        return new MessageMemory(1L << 30, 7_000, 3_000, System::nanoTime);
    }

    static ClientConnections clients(MessageMemory memory, LongSupplier nanoTime) {
        return new ClientConnections(limits(100_000), NO_PINGS, () -> memory, nanoTime);
    }

    static ClientConnections clients(ConnectionLimits limits) {
        MessageMemory memory = ampleMemory();
        return new ClientConnections(limits, NO_PINGS, () -> memory, System::nanoTime);
    }

    static ConnectionLimits limits(int openCallsMax) {
        return new ConnectionLimits(1, 1, 1, openCallsMax, START_MILLIS_MAX, 16_384);
    }

    /** A connection that has just been accepted. Its time stands still. */
    static EmbeddedChannel accept(ClientConnections clients, ChannelHandler... transport) {
        var channel = new EmbeddedChannel(transport);
        channel.freezeTime();
        new ClientPipeline(clients, channel, new AtomicLong()).open();
        return channel;
    }

    static ConnectionAccount account(MessageMemory memory, Channel channel, AtomicLong client) {
        var account = new ConnectionAccount(clients(memory, System::nanoTime), channel, client);
        account.open();
        return account;
    }
}
