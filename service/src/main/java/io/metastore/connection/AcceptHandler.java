package io.metastore.connection;

import io.metastore.jdk.Background;
import io.metastore.tls.member.ClientTurns;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Accepts or refuses each connection to one address of this member. A full address does not close
 * the others, so that health checks on a separate address still pass. Passes connections on to
 * their event loops a few at a time, so that a client that opens many only delays itself. Event
 * loop of the listener; connections end on theirs.
 */
final class AcceptHandler extends ChannelInboundHandlerAdapter {
    /** Two for each event loop, so that none of them has to wait for the next one. */
    static final int STARTING_MAX = 4 * Runtime.getRuntime().availableProcessors();

    /** What the connections of one IP address have in common. */
    private record Client(String address, AtomicInteger connections, AtomicLong requestBytes) {}

    private final ClientConnections clients;
    private final Predicate<SocketAddress> forClients;
    private final Map<String, Client> known = new HashMap<>();
    private final AtomicInteger open = new AtomicInteger();
    private final ClientTurns waiting;
    private int starting;

    AcceptHandler(ClientConnections clients, Predicate<SocketAddress> forClients) {
        this.clients = clients;
        this.forClients = forClients;
        this.waiting = new ClientTurns(clients.limits().waitingPerAddressMax());
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        context.fireChannelActive();
        if (forClients.test(context.channel().localAddress())) {
            clients.listeners.add(context.channel());
        } else {
            context.pipeline().remove(this);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext listener, Object accepted) {
        Channel channel = (Channel) accepted;
        String address =
                channel.remoteAddress() instanceof InetSocketAddress remote
                        ? remote.getAddress().getHostAddress()
                        : "";
        Client client = join(address);
        if (open.get() > clients.limits().connectionsMax()) {
            refuse(channel, client, ClientLimit.CONNECTIONS);
        } else if (client.connections().get() > clients.limits().connectionsPerAddressMax()
                && !address.isEmpty()) {
            refuse(channel, client, ClientLimit.CONNECTIONS_PER_ADDRESS);
        } else if (!waiting.offer(address, () -> start(listener, channel, client))) {
            refuse(channel, client, ClientLimit.WAITING_CONNECTIONS);
        } else {
            ConnectionLimits limits = clients.limits();
            clients.opened(
                    open.get(), limits.connectionsMax(), ClientLimit.CONNECTIONS.title(), () -> "");
            clients.opened(
                    client.connections().get(),
                    limits.connectionsPerAddressMax(),
                    ClientLimit.CONNECTIONS_PER_ADDRESS.title(),
                    () -> "");
        }
        startNext();
    }

    private synchronized Client join(String address) {
        Client client =
                known.computeIfAbsent(
                        address, same -> new Client(same, new AtomicInteger(), new AtomicLong()));
        count(client, 1);
        return client;
    }

    private synchronized void count(Client client, int more) {
        open.addAndGet(more);
        if (client.connections().addAndGet(more) == 0) {
            known.remove(client.address());
        }
        clients.connections.addAndGet(more);
    }

    private void refuse(Channel channel, Client client, ClientLimit limit) {
        clients.refused(limit, channel);
        close(channel, client);
    }

    /** Netty tells nobody when a connection without an event loop closes. */
    private void close(Channel channel, Client client) {
        count(client, -1);
        channel.unsafe().closeForcibly();
    }

    private void startNext() {
        Runnable next;
        while (starting < STARTING_MAX && (next = waiting.poll()) != null) {
            next.run();
        }
    }

    private void start(ChannelHandlerContext listener, Channel channel, Client client) {
        if (!listener.channel().isOpen()) {
            close(channel, client);
            return;
        }
        starting++;
        var owner = new AtomicReference<>(client);
        channel.closeFuture().addListener(closed -> count(owner.get(), -1));
        ClientPipeline pipeline =
                new ClientPipeline(clients, channel, client.requestBytes()).open();
        if (channel.remoteAddress() instanceof InetSocketAddress remote
                && clients.proxies.test(remote.getAddress())) {
            pipeline.behindProxy(real -> handOver(channel, owner, real));
        }
        listener.fireChannelRead(channel);
        clients.begun.add(channel);
        // A scheduled task runs after the event loop's next reads. With a plain one, it could take
        // on dozens of connections first.
        Runnable started = () -> listener.executor().execute(this::started);
        var unused =
                channel.eventLoop().schedule(Background.logged(started), 0, TimeUnit.NANOSECONDS);
    }

    /** Counts a connection for the client behind a proxy. Returns null if that has too many. */
    private @Nullable AtomicLong handOver(
            Channel channel, AtomicReference<Client> owner, InetSocketAddress real) {
        count(owner.get(), -1);
        Client client = join(real.getAddress().getHostAddress());
        owner.set(client);
        if (client.connections().get() > clients.limits().connectionsPerAddressMax()) {
            clients.refused(ClientLimit.CONNECTIONS_PER_ADDRESS, channel);
            return null;
        }
        return client.requestBytes();
    }

    private void started() {
        starting--;
        startNext();
    }
}
