package io.metastore.connection;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Counts what has passed the flow control of HTTP/2 and waits for the socket, which is some tens of
 * kilobytes for each slow link. It looks only when the channel fills or drains, so fast clients pay
 * nothing. Event loop.
 */
final class FullChannel extends ChannelInboundHandlerAdapter {
    private final ConnectionAccount account;
    private long countedBytes;

    FullChannel(ConnectionAccount account) {
        this.account = account;
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        long before = countedBytes;
        countedBytes =
                context.channel().isWritable()
                        ? 0
                        : context.channel().config().getWriteBufferHighWaterMark();
        account.hold(countedBytes - before);
        context.fireChannelWritabilityChanged();
    }
}
