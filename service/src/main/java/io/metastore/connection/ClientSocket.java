package io.metastore.connection;

import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.AbstractEpollStreamChannel;
import io.netty.channel.epoll.EpollSocketChannelConfig;
import io.netty.channel.nio.AbstractNioChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import java.lang.reflect.Method;
import jdk.net.ExtendedSocketOptions;

/**
 * Does to a client's socket what differs between Netty's transports. A member uses NIO, unless it
 * listens on a Unix socket. Then it uses epoll for all clients, also for those of TCP. Event loop.
 */
final class ClientSocket {
    /** As in etcd, the system detects a lost client after two and a half minutes. */
    private static final int PROBE_SECONDS = 15;

    private static final int PROBES = 9;

    private ClientSocket() {}

    /** Lets the system probe a silent client of TCP. */
    static void keepAlive(ChannelConfig config) {
        config.setOption(ChannelOption.SO_KEEPALIVE, true);
        if (config instanceof EpollSocketChannelConfig epoll) {
            epoll.setTcpKeepIdle(PROBE_SECONDS)
                    .setTcpKeepIntvl(PROBE_SECONDS)
                    .setTcpKeepCnt(PROBES);
        } else {
            config.setOption(
                    NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), PROBE_SECONDS);
            config.setOption(
                    NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), PROBE_SECONDS);
            config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), PROBES);
        }
    }

    /** Writes what fits into the socket, without waiting until the kernel reports room. */
    static void forceFlush(Channel channel) {
        if (channel.unsafe() instanceof AbstractNioChannel.NioUnsafe nio) {
            nio.forceFlush();
        } else if (channel instanceof AbstractEpollStreamChannel && channel.isActive()) {
            EpollFlush.run(channel);
        }
    }

    /** Netty has no public way to force a flush with epoll. */
    private static final class EpollFlush {
        private static final Method ROOM_REPORTED = roomReported();

        private EpollFlush() {}

        private static Method roomReported() {
            try {
                Method method =
                        Class.forName(
                                        "io.netty.channel.epoll.AbstractEpollChannel$AbstractEpollUnsafe")
                                .getDeclaredMethod("epollOutReady");
                method.setAccessible(true);
                return method;
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("this version of Netty flushes in another way", e);
            }
        }

        static void run(Channel channel) {
            try {
                ROOM_REPORTED.invoke(channel.unsafe());
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot flush " + channel, e);
            }
        }
    }
}
