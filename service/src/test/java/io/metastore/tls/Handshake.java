package io.metastore.tls;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;

/** A handshake between two engines in memory. */
public final class Handshake {
    private Handshake() {}

    /**
     * The session of the server.
     *
     * @throws Exception the reason why one side refused
     */
    public static SSLSession between(SSLEngine client, SSLEngine server) throws Exception {
        client.setUseClientMode(true);
        var clientHandler = new SslHandler(client);
        var serverHandler = new SslHandler(server);
        var clientChannel = new EmbeddedChannel(clientHandler);
        var serverChannel = new EmbeddedChannel(serverHandler);
        try {
            boolean moved = true;
            while (moved) {
                boolean sent = move(clientChannel, serverChannel);
                moved = move(serverChannel, clientChannel) || sent;
            }
        } catch (Exception refused) {
            // The futures have the reason.
        }
        // With TLS 1.3, the client believes it is connected before the server has verified it.
        for (var side : List.of(serverHandler.handshakeFuture(), clientHandler.handshakeFuture())) {
            if (side.cause() instanceof Exception refused) {
                Throwable ofClient = clientHandler.handshakeFuture().cause();
                if (ofClient != null && ofClient != refused) {
                    refused.addSuppressed(ofClient);
                }
                throw refused;
            }
        }
        if (!serverHandler.handshakeFuture().isSuccess()) {
            throw new IllegalStateException("the handshake did not finish");
        }
        return server.getSession();
    }

    private static boolean move(EmbeddedChannel from, EmbeddedChannel to) {
        from.runPendingTasks();
        Object message = from.readOutbound();
        if (message == null) {
            return false;
        }
        to.writeInbound(message);
        to.runPendingTasks();
        return true;
    }
}
