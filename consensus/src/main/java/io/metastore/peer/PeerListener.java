package io.metastore.peer;

import io.metastore.tls.member.Certificates;
import io.metastore.tls.member.HandshakeThreads;
import io.metastore.tls.member.RejectionLog;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/** The peer ports: accept connections of other members. */
@SuppressWarnings("FutureReturnValueIgnored") // nothing can be done if closing fails
public final class PeerListener implements AutoCloseable {
    /** A member needs two, and may have lost some that still look open here. */
    public static final int OF_ONE_MEMBER_MAX = 4;

    /** Threads start when they are needed. */
    private static final int THREADS = 8;

    private static final long CLOSE_MILLIS_MAX = 2000;

    /** The thread that accepts never does anything that takes time. */
    private static final long RELEASE_MILLIS_MAX = 10_000;

    private final PeerSettings settings;
    private final LongPredicate members;
    private final RequestHandlers handlers;
    private final OriginCheck origins;
    private final HandshakeThreads handshakes;
    private final RejectionLog rejections = new RejectionLog(System::nanoTime);
    private final EventLoopGroup acceptor =
            new NioEventLoopGroup(1, new DefaultThreadFactory("peer-accept", true));
    private final EventLoopGroup threads =
            new NioEventLoopGroup(THREADS, new DefaultThreadFactory("peer-in", true));

    /** Closes what is added after it was closed itself. */
    private final ChannelGroup connections =
            new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

    private final NewestConnections strangers;
    private final Map<Long, NewestConnections> ofMembers = new ConcurrentHashMap<>();

    /**
     * @param members whether an id belongs to a member of the cluster; must not block
     */
    public PeerListener(
            PeerSettings settings,
            PeerLimits limits,
            LongPredicate members,
            RequestHandlers handlers,
            OriginCheck origins) {
        this.settings = settings;
        this.members = members;
        this.handlers = handlers;
        this.origins = origins;
        this.handshakes =
                new HandshakeThreads(
                        "peer-handshakes",
                        limits.handshakesPerAddressMax(),
                        settings.traffic()::connectionDropped);
        this.strangers = new NewestConnections(limits.strangersMax(), settings.traffic());
    }

    /**
     * Binds exactly one address. Can be called for several.
     *
     * @param secure whether only connections with TLS are accepted; needs certificates
     * @throws IOException when the address is not free
     */
    public void open(InetSocketAddress address, boolean secure) throws IOException {
        if (secure && settings.certificates().isEmpty()) {
            throw new IllegalArgumentException("TLS without certificates");
        }
        ServerBootstrap bootstrap =
                new ServerBootstrap()
                        .group(acceptor, threads)
                        .channel(NioServerSocketChannel.class)
                        .childHandler(
                                new ChannelInitializer<Channel>() {
                                    @Override
                                    protected void initChannel(Channel channel) {
                                        accept(channel, secure);
                                    }
                                });
        SocketSetup.set(SocketSetup.options(), bootstrap::childOption);
        ChannelFuture bound = bootstrap.bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw bound.cause() instanceof IOException failure
                    ? failure
                    : new IOException("cannot listen on " + address, bound.cause());
        }
        connections.add(bound.channel());
    }

    private void accept(Channel channel, boolean secure) {
        Optional<SslHandler> tls =
                settings.certificates()
                        .filter(certificates -> secure)
                        .map(certificates -> encryption(certificates, channel));
        connections.add(channel);
        strangers.add(channel);
        var handshake =
                new IncomingHandshake(
                        settings,
                        members,
                        handlers,
                        origins,
                        memberId -> admitted(memberId, channel));
        SocketSetup.apply(channel, tls, handshake);
    }

    private SslHandler encryption(Certificates certificates, Channel channel) {
        String host = ((InetSocketAddress) channel.remoteAddress()).getAddress().getHostAddress();
        int port = ((InetSocketAddress) channel.remoteAddress()).getPort();
        SslHandler handler = certificates.serverHandler(handshakes.apply(host));
        handler.handshakeFuture()
                .addListener(
                        done -> {
                            if (!done.isSuccess()) {
                                rejections.rejected(host + ":" + port, done.cause());
                            }
                        });
        return handler;
    }

    private void admitted(long memberId, Channel channel) {
        strangers.remove(channel);
        ofMembers
                .computeIfAbsent(
                        memberId,
                        id -> new NewestConnections(OF_ONE_MEMBER_MAX, settings.traffic()))
                .add(channel);
    }

    /**
     * Stops listening and closes all connections, including those that are being accepted.
     * Afterwards, the address is free.
     */
    @Override
    public void close() {
        connections.close().awaitUninterruptibly(CLOSE_MILLIS_MAX);
        // The system releases the port when the selector of this thread has ended.
        acceptor.shutdownGracefully(0, CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS)
                .awaitUninterruptibly(RELEASE_MILLIS_MAX);
        threads.shutdownGracefully(0, CLOSE_MILLIS_MAX, TimeUnit.MILLISECONDS)
                .awaitUninterruptibly(CLOSE_MILLIS_MAX);
        handshakes.close();
    }
}
