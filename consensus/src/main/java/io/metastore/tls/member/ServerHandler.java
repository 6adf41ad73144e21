package io.metastore.tls.member;

import io.netty.channel.ChannelHandlerContext;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import javax.net.ssl.SSLEngine;

/**
 * Encrypts a connection that another program has opened. Closes it if a step of the handshake is
 * rejected, or if the other side begins another handshake.
 */
final class ServerHandler extends RecordHandler {
    private ServerHandler(SSLEngine engine, boolean startTls, OneHandshake handshake) {
        super(engine, startTls, handshake);
        handshakeFuture().addListener(done -> handshake.end());
    }

    /**
     * @param steps runs the expensive steps of the handshake
     */
    static ServerHandler of(SSLEngine engine, boolean startTls, Executor steps) {
        return new ServerHandler(engine, startTls, new OneHandshake(steps));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) throws Exception {
        if (failure.getCause() instanceof RejectedExecutionException) {
            var unused = context.close();
        } else if (handshakeFuture().cause() == null) {
            super.exceptionCaught(context, failure);
        }
        // Otherwise, the handshake's future has told it.
    }
}
