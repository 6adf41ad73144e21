package io.metastore.connection;

import io.netty.bootstrap.ChannelInitializerExtension;
import io.netty.channel.ServerChannel;
import java.net.SocketAddress;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Netty loads this class as a service and tells it of each address that the process listens on. */
public final class ConnectionExtension extends ChannelInitializerExtension {
    private static volatile @Nullable Supplier<AcceptHandler> handlers;

    /** Makes Netty load it. Must be called before the process uses Netty for the first time. */
    public static void enable() {
        System.setProperty(EXTENSIONS_SYSTEM_PROPERTY, "serviceload");
    }

    /**
     * Counts and limits connections. Must be called before the process listens for clients.
     *
     * @param forClients whether an address that the process listens on is for clients
     */
    public static void serve(ClientConnections clients, Predicate<SocketAddress> forClients) {
        handlers = () -> new AcceptHandler(clients, forClients);
    }

    @Override
    public void postInitializeServerListenerChannel(ServerChannel channel) {
        Supplier<AcceptHandler> serving = handlers;
        if (serving != null) {
            channel.pipeline().addLast(serving.get());
        }
    }
}
