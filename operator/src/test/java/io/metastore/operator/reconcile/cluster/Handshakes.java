package io.metastore.operator.reconcile.cluster;

import io.fabric8.kubernetes.api.model.Secret;
import io.grpc.netty.GrpcSslContexts;
import io.metastore.operator.manifest.TlsSecrets;
import io.metastore.operator.member.ClusterTls;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.SSLException;

/** Real TLS handshakes, in memory. */
final class Handshakes {
    private Handshakes() {}

    /** A member that has loaded this secret. */
    static SslContext member(Secret secret) {
        try {
            return GrpcSslContexts.forServer(
                            entry(secret, TlsSecrets.CERTIFICATE), entry(secret, TlsSecrets.KEY))
                    .trustManager(entry(secret, TlsSecrets.AUTHORITY))
                    .clientAuth(ClientAuth.REQUIRE)
                    .build();
        } catch (SSLException e) {
            throw new IllegalStateException(e);
        }
    }

    static boolean succeed(ClusterTls client, SslContext member) {
        SslHandler accepting = member.newHandler(ByteBufAllocator.DEFAULT);
        accepting.setHandshakeTimeoutMillis(0);
        SslHandler calling = client.context().newHandler(ByteBufAllocator.DEFAULT);
        calling.setHandshakeTimeoutMillis(0);
        var server = new EmbeddedChannel(accepting);
        var caller = new EmbeddedChannel(calling);
        try {
            while (!caller.outboundMessages().isEmpty()) {
                deliver(caller, server);
                deliver(server, caller);
            }
            return accepting.handshakeFuture().isSuccess();
        } catch (DecoderException refused) {
            return false;
        } finally {
            caller.finishAndReleaseAll();
            server.finishAndReleaseAll();
        }
    }

    private static void deliver(EmbeddedChannel from, EmbeddedChannel to) {
        while (!from.outboundMessages().isEmpty()) {
            to.writeInbound(from.outboundMessages().remove());
        }
    }

    private static InputStream entry(Secret secret, String name) {
        return new ByteArrayInputStream(
                TlsSecrets.text(secret, name).getBytes(StandardCharsets.UTF_8));
    }
}
