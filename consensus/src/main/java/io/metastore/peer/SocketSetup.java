package io.metastore.peer;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.SslHandler;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** What the sockets of both sides have in common. */
final class SocketSetup {
    /**
     * The bytes that may wait to be sent. Above the upper limit, the connection takes no further
     * message until the lower one is reached. Several large entries fit in between.
     */
    private static final WriteBufferWaterMark UNSENT_BYTES =
            new WriteBufferWaterMark(2 * 1024 * 1024, 8 * 1024 * 1024);

    private static final int FRAMES_PER_FLUSH_MAX = 256;

    private SocketSetup() {}

    static Map<ChannelOption<?>, Object> options() {
        return Map.of(
                ChannelOption.TCP_NODELAY, true,
                ChannelOption.SO_KEEPALIVE, true,
                ChannelOption.WRITE_BUFFER_WATER_MARK, UNSENT_BYTES);
    }

    /** Passes each option to a setter of Netty's, which wants a value of the option's type. */
    @SuppressWarnings("unchecked")
    static void set(
            Map<ChannelOption<?>, Object> options, BiConsumer<ChannelOption<Object>, Object> to) {
        options.forEach((option, value) -> to.accept((ChannelOption<Object>) option, value));
    }

    /**
     * Prepares a new connection.
     *
     * @param tls encrypts it; without, nothing does
     * @param handshake the first handler that sees frames
     */
    static void apply(Channel channel, Optional<SslHandler> tls, ChannelHandler handshake) {
        channel.pipeline().addLast(new FlushConsolidationHandler(FRAMES_PER_FLUSH_MAX, false));
        tls.ifPresent(channel.pipeline()::addLast);
        channel.pipeline().addLast(new FrameReader()).addLast(handshake);
    }
}
