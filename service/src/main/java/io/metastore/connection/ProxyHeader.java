package io.metastore.connection;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.ProtocolDetectionState;
import io.netty.handler.codec.haproxy.HAProxyMessage;
import io.netty.handler.codec.haproxy.HAProxyMessageDecoder;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads the header of the PROXY protocol, version 1 or 2, and then leaves the pipeline. A
 * connection without one stays that of the proxy's own address. Event loop.
 */
final class ProxyHeader extends ByteToMessageDecoder {
    private final Consumer<InetSocketAddress> client;

    ProxyHeader(Consumer<InetSocketAddress> client) {
        this.client = client;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        ProtocolDetectionState header = HAProxyMessageDecoder.detectProtocol(in).state();
        if (header == ProtocolDetectionState.DETECTED) {
            ClientPipeline.decodeProxyHeader(context, new Receiver());
        }
        if (header != ProtocolDetectionState.NEEDS_MORE_DATA) {
            context.pipeline().remove(this);
        }
    }

    private final class Receiver extends SimpleChannelInboundHandler<HAProxyMessage> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, HAProxyMessage header) {
            context.pipeline().remove(this);
            // The proxy's own checks name nobody.
            InetAddress address =
                    header.sourceAddress() == null
                            ? null
                            : NetUtil.createInetAddressFromIpAddressString(header.sourceAddress());
            if (address != null) {
                client.accept(new InetSocketAddress(address, header.sourcePort()));
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable malformed) {
            ClientPipeline.drop(context.channel());
        }
    }
}
