package io.metastore.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Eventually;
import io.netty.bootstrap.ChannelInitializerExtension;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class AcceptHandlerTest {
    private static final int PATIENCE_MILLIS = 120_000;
    private static final int NO_DATA = -1;
    private static final int WAITING_MAX = 4 * AcceptHandler.STARTING_MAX;

    /** Remembers the addresses of clients in the order of their first turn. */
    @Sharable
    private final class Silent extends ChannelInboundHandlerAdapter {
        @Override
        public void channelActive(ChannelHandlerContext context) {
            var client = (InetSocketAddress) context.channel().remoteAddress();
            begun.add(client.getAddress().getHostAddress());
        }
    }

    private final NioEventLoopGroup acceptor = new NioEventLoopGroup(1);
    private final NioEventLoopGroup threads = new NioEventLoopGroup(1);
    private final List<String> begun = new CopyOnWriteArrayList<>();
    private ClientConnections clients;
    private final List<Socket> sockets = new ArrayList<>();
    private Channel server;

    private void listen(ConnectionLimits limits) {
        clients = PreparedConnections.clients(limits);
        server =
                new ServerBootstrap()
                        .group(acceptor, threads)
                        .channel(NioServerSocketChannel.class)
                        .handler(new AcceptHandler(clients, address -> true))
                        .childHandler(new Silent())
                        .bind(InetAddress.getLoopbackAddress(), 0)
                        .syncUninterruptibly()
                        .channel();
    }

    private static ConnectionLimits limits(int connections, int perAddress, long startMillis) {
        return new ConnectionLimits(connections, perAddress, WAITING_MAX, 1, startMillis, 1);
    }

    private Socket connect(String from) throws IOException {
        Socket socket = new Socket();
        socket.bind(new InetSocketAddress(from, 0));
        socket.setSoTimeout(PATIENCE_MILLIS);
        socket.connect(server.localAddress());
        sockets.add(socket);
        return socket;
    }

    @AfterEach
    void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        for (var group : List.of(acceptor, threads)) {
            group.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
        }
    }

    @Test
    void one_address_does_not_take_the_connections_of_the_others() throws IOException {
        listen(limits(3, 2, PATIENCE_MILLIS));
        connect("127.0.0.1");
        Socket second = connect("127.0.0.1");
        assertThat(connect("127.0.0.1").getInputStream().read()).isEqualTo(NO_DATA);
        connect("127.0.0.2");
        assertThat(connect("127.0.0.3").getInputStream().read()).isEqualTo(NO_DATA);

        assertThat(clients.open()).isEqualTo(3);
        assertThat(clients.refusals(ClientLimit.CONNECTIONS_PER_ADDRESS)).isEqualTo(1);
        assertThat(clients.refusals(ClientLimit.CONNECTIONS)).isEqualTo(1);

        second.close();
        awaitOpen(2);
        connect("127.0.0.1");
        awaitOpen(3);
    }

    /** The event loop is busy with the connections of the first client. */
    @Test
    void a_client_that_opens_many_connections_delays_no_other() throws IOException {
        int many = 4 * AcceptHandler.STARTING_MAX;
        var free = new CountDownLatch(1);
        threads.execute(() -> Eventually.await(free));
        listen(limits(many + 1, many, PATIENCE_MILLIS));

        for (int i = 0; i < many; i++) {
            connect("127.0.0.1");
        }
        connect("127.0.0.2");
        awaitOpen(many + 1);
        free.countDown();

        Eventually.until("all connections begin", () -> begun.size() == many + 1);
        assertThat(begun.indexOf("127.0.0.2")).isLessThan(2 * AcceptHandler.STARTING_MAX);
    }

    @Test
    void new_connections_of_one_address_wait_up_to_the_limit() throws IOException {
        int waiting = 2;
        var free = new CountDownLatch(1);
        threads.execute(() -> Eventually.await(free));
        listen(new ConnectionLimits(100, 100, waiting, 1, PATIENCE_MILLIS, 1));
        for (int i = 0; i < AcceptHandler.STARTING_MAX + waiting; i++) {
            connect("127.0.0.1");
        }

        assertThat(connect("127.0.0.1").getInputStream().read()).isEqualTo(NO_DATA);
        connect("127.0.0.2");
        free.countDown();

        Eventually.until("the other address begins", () -> begun.contains("127.0.0.2"));
        assertThat(clients.refusals(ClientLimit.WAITING_CONNECTIONS)).isEqualTo(1);

        for (Socket socket : sockets) {
            socket.close();
        }
        awaitOpen(0);
    }

    @Test
    void connections_that_wait_do_not_prevent_a_stop() throws IOException {
        var free = new CountDownLatch(1);
        threads.execute(() -> Eventually.await(free));
        listen(limits(100, 100, PATIENCE_MILLIS));
        for (int i = 0; i < 2 * AcceptHandler.STARTING_MAX; i++) {
            connect("127.0.0.1");
        }
        awaitOpen(2 * AcceptHandler.STARTING_MAX);

        clients.stopListening();
        var closed = clients.dismiss(PATIENCE_MILLIS).toCompletableFuture();
        free.countDown();

        closed.join();
        awaitOpen(0);
    }

    @Test
    void a_client_that_sends_nothing_is_disconnected() throws IOException {
        listen(limits(1, 1, 1));
        assertThat(connect("127.0.0.1").getInputStream().read()).isEqualTo(NO_DATA);
        awaitOpen(0);
        assertThat(clients.refusals(ClientLimit.START_TIME)).isEqualTo(1);
    }

    @Test
    void connections_outlive_the_address_until_they_are_dismissed() throws IOException {
        listen(limits(1, 1, PATIENCE_MILLIS));
        Socket client = connect("127.0.0.1");
        awaitOpen(1);

        clients.stopListening();
        awaitRefusal();
        assertThat(clients.open()).isEqualTo(1);

        clients.dismiss(PATIENCE_MILLIS).toCompletableFuture().join();
        assertThat(client.getInputStream().read()).isEqualTo(NO_DATA);
    }

    @Test
    void netty_finds_the_extension() {
        assertThat(ServiceLoader.load(ChannelInitializerExtension.class))
                .hasAtLeastOneElementOfType(ConnectionExtension.class);
    }

    /** The system listens until the selector has dropped the key of the closed channel. */
    private void awaitRefusal() {
        Eventually.until("the address is closed", this::isRefused);
    }

    private boolean isRefused() {
        try {
            connect("127.0.0.1").close();
            return false;
        } catch (ConnectException refused) {
            return true;
        } catch (IOException reset) {
            // The address was closed at that very moment.
            return false;
        }
    }

    private void awaitOpen(int connections) {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PATIENCE_MILLIS);
        while (clients.open() != connections) {
            assertThat(System.nanoTime()).isLessThan(end);
            Thread.onSpinWait();
        }
    }
}
