package io.metastore.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Eventually;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
@ParameterizedClass
@ValueSource(booleans = {false, true})
final class ClientSocketTest {
    @Parameter boolean epoll;

    private final Socket client = new Socket();
    private EventLoopGroup loop;
    private Channel channel;

    @BeforeEach
    void connect() throws Exception {
        loop = epoll ? new EpollEventLoopGroup(1) : new NioEventLoopGroup(1);
        var accepted = new CompletableFuture<Channel>();
        Channel listener =
                new ServerBootstrap()
                        .group(loop)
                        .channel(
                                epoll
                                        ? EpollServerSocketChannel.class
                                        : NioServerSocketChannel.class)
                        .childOption(ChannelOption.SO_SNDBUF, 1 << 20)
                        .childHandler(
                                new ChannelInitializer<>() {
                                    @Override
                                    protected void initChannel(Channel child) {
                                        accepted.complete(child);
                                    }
                                })
                        .bind(InetAddress.getLoopbackAddress(), 0)
                        .sync()
                        .channel();
        client.setReceiveBufferSize(8 << 10);
        client.connect(listener.localAddress());
        channel = accepted.get();
    }

    @AfterEach
    void close() throws Exception {
        client.close();
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
    }

    private <T> T onLoop(Callable<T> work) {
        return loop.submit(work).syncUninterruptibly().getNow();
    }

    @Test
    void a_new_connection_is_probed_and_closed_if_it_stays_silent() throws Exception {
        var clients = PreparedConnections.clients(PreparedConnections.limits(10));
        ChannelOption<Integer> idle =
                epoll
                        ? EpollChannelOption.TCP_KEEPIDLE
                        : NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE);

        int idleSeconds =
                onLoop(
                        () -> {
                            new ClientPipeline(clients, channel, new AtomicLong()).open();
                            return channel.config().getOption(idle);
                        });

        assertThat(idleSeconds).isEqualTo(15);
        assertThat(client.getInputStream().read()).isEqualTo(-1);
        assertThat(clients.refusals(ClientLimit.START_TIME)).isEqualTo(1);
    }

    @Test
    void a_forced_flush_finds_room_that_the_kernel_does_not_report() throws Exception {
        var _ = onLoop(() -> channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[8 << 20])));
        long full = writtenAfterFlush();

        // The kernel reports room when a third of the buffer is free, which is 140 kB or more.
        client.getInputStream().skipNBytes(100_000);

        Eventually.until("more is written", () -> writtenAfterFlush() > full);
    }

    private long writtenAfterFlush() {
        return onLoop(
                () -> {
                    ClientSocket.forceFlush(channel);
                    return channel.unsafe().outboundBuffer().currentProgress();
                });
    }
}
