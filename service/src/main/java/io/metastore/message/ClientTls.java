package io.metastore.message;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import io.vertx.core.http.HttpServerRequest;
import java.util.Objects;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The TLS of a client's connection. The request itself must not be asked: over HTTP/2, its {@code
 * isSSL()} follows the {@code :scheme} that the client has sent. Any thread.
 */
public final class ClientTls {
    private static final AttributeKey<SSLSession> TRUSTED =
            AttributeKey.valueOf(ClientTls.class.getName());

    private static final AttributeKey<String> NAME = AttributeKey.valueOf(ClientTls.class, "name");

    private ClientTls() {}

    /**
     * The host name in the handshake of this connection, even if its session is resumed. Empty for
     * none.
     */
    public static String serverName(Channel channel) {
        return Objects.requireNonNullElse(channel.attr(NAME).get(), "");
    }

    public static void named(Channel channel, String serverName) {
        channel.attr(NAME).set(serverName);
    }

    public static boolean isOn(HttpServerRequest request) {
        return session(VertxInternals.channel(request)) != null;
    }

    /** Null without TLS, and after the connection has ended. */
    public static @Nullable SSLSession session(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        return tls == null ? null : tls.engine().getSession();
    }

    /** Notes that the tenant of a connection trusts the authority of the client's certificate. */
    public static void trust(Channel channel, SSLSession verified) {
        channel.attr(TRUSTED).set(verified);
    }

    /**
     * The session whose certificate may name a user, or null. A handshake does not prove that,
     * because it accepts the authorities of all tenants.
     */
    public static @Nullable SSLSession trustedSession(HttpServerRequest request) {
        return VertxInternals.channel(request).attr(TRUSTED).get();
    }
}
