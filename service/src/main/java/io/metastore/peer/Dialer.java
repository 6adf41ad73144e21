package io.metastore.peer;

import io.metastore.address.PeerAddress;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Opens connections to one member, wherever it is at that moment. */
@SuppressWarnings("FutureReturnValueIgnored") // the stage has the outcome
final class Dialer {
    private final long receiverId;
    private final Supplier<@Nullable PeerAddress> address;
    private final PeerSettings settings;
    private final Executor threads;
    private final RefusalLog refusals = new RefusalLog();

    /**
     * @param receiverId the member that must answer; 0 if any may
     * @param address the present address; null if it is not known
     * @param threads run what may take long: looking up names and verifying certificates
     */
    Dialer(
            long receiverId,
            Supplier<@Nullable PeerAddress> address,
            PeerSettings settings,
            Executor threads) {
        this.receiverId = receiverId;
        this.address = address;
        this.settings = settings;
        this.threads = threads;
    }

    /**
     * Opens a connection for a link. The stage always completes, on any thread, but a name server
     * may delay it for long. Until then, the same name should not be looked up again.
     */
    CompletionStage<OutgoingConnection> dial(EventLoop thread, PeerLink link) {
        var opened = new CompletableFuture<OutgoingConnection>();
        PeerAddress to = address.get();
        if (to == null) {
            opened.completeExceptionally(new IOException("the address is not known"));
            return opened;
        }
        if (to.secure() && settings.certificates().isEmpty()) {
            var missing = new HandshakeException("this member has no certificates for peers");
            refusals.refused(to, missing.getMessage());
            opened.completeExceptionally(missing);
            return opened;
        }
        if (NetUtil.createByteArrayFromIpAddressString(to.host()) != null) {
            resolve(thread, link, to, opened);
        } else {
            threads.execute(() -> resolve(thread, link, to, opened));
        }
        return opened;
    }

    private void resolve(
            EventLoop thread,
            PeerLink link,
            PeerAddress to,
            CompletableFuture<OutgoingConnection> opened) {
        try {
            var resolved = new InetSocketAddress(to.host(), to.port());
            if (resolved.isUnresolved()) {
                opened.completeExceptionally(new UnknownHostException(to.host()));
            } else {
                opened.orTimeout(
                        settings.connectMillis() + IncomingHandshake.MILLIS_MAX,
                        TimeUnit.MILLISECONDS);
                connect(thread, link, to, resolved, opened);
            }
        } catch (RuntimeException e) {
            // For example, a port that cannot be. The link tries again, maybe at another address.
            opened.completeExceptionally(e);
        }
    }

    private void connect(
            EventLoop thread,
            PeerLink link,
            PeerAddress to,
            InetSocketAddress resolved,
            CompletableFuture<OutgoingConnection> opened) {
        Bootstrap bootstrap = new Bootstrap().group(thread).channel(NioSocketChannel.class);
        SocketSetup.set(SocketSetup.options(), bootstrap::option);
        bootstrap.option(ChannelOption.CONNECT_TIMEOUT_MILLIS, settings.connectMillis());
        bootstrap.handler(
                new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        var handshake = new OutgoingHandshake(link, receiverId, settings, opened);
                        SocketSetup.apply(channel, tls(to), handshake);
                    }
                });
        ChannelFuture connecting = bootstrap.connect(resolved);
        connecting.addListener(
                done -> {
                    if (!done.isSuccess()) {
                        opened.completeExceptionally(done.cause());
                    }
                });
        opened.whenComplete(
                (connection, failure) -> {
                    if (failure == null) {
                        refusals.accepted();
                    } else {
                        connecting.channel().close();
                    }
                    if (failure instanceof HandshakeException) {
                        refusals.refused(to, failure.getMessage());
                    }
                });
    }

    private Optional<SslHandler> tls(PeerAddress to) {
        return settings.certificates()
                .filter(certificates -> to.secure())
                .map(certificates -> certificates.clientHandler(to.host(), to.port(), threads));
    }
}
