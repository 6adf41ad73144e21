package io.metastore.app;

import io.metastore.app.metrics.HandshakeMetrics;
import io.metastore.tls.member.Certificates;
import io.metastore.tls.member.HandshakeThreads;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.handler.ssl.SslContext;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.SSLEngineOptions;
import io.vertx.core.spi.tls.SslContextFactory;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Adds TLS to servers for clients. The platform's own TLS would need a restart of the listeners for
 * new authorities, and would do the handshakes on the event loops.
 */
final class ListenerTls {
    /** A connection whose handshake takes longer is closed. */
    private static final int HANDSHAKE_SECONDS_MAX = 10;

    private final SslContext context;
    private final Set<String> versions;

    /**
     * @param versions allowed versions in Java's names
     */
    ListenerTls(SslContext context, Set<String> versions) {
        this.context = context;
        this.versions = Set.copyOf(versions);
    }

    /**
     * @param waitingPerClientMax handshakes of one client that may wait to begin
     */
    static ListenerTls of(
            Certificates certificates,
            Set<String> versions,
            int waitingPerClientMax,
            MeterRegistry registry) {
        var metrics = new HandshakeMetrics(registry, System::nanoTime);
        var handshakes =
                new HandshakeThreads("tls-handshakes", waitingPerClientMax, metrics::refused);
        return new ListenerTls(certificates.serverContext(handshakes, metrics), versions);
    }

    /** Makes the server speak TLS, with HTTP/2 and HTTP/1.1. */
    void addTo(HttpServerOptions options) {
        options.setSsl(true)
                .setUseAlpn(true)
                .setEnabledSecureTransportProtocols(versions)
                .setSslHandshakeTimeout(HANDSHAKE_SECONDS_MAX)
                .setSslHandshakeTimeoutUnit(TimeUnit.SECONDS)
                .setKeyCertOptions(new KeysOfContext())
                .setSslEngineOptions(new ContextOptions(context));
    }

    /** Hands the context to the server, which would otherwise make its own. */
    private static final class ContextOptions extends SSLEngineOptions {
        private final SslContext context;

        ContextOptions(SslContext context) {
            this.context = context;
        }

        @Override
        public SSLEngineOptions copy() {
            return this;
        }

        @Override
        public SslContextFactory sslContextFactory() {
            return () -> context;
        }
    }

    /** The server insists on a key, but the context already has one. */
    private static final class KeysOfContext implements KeyCertOptions {
        @Override
        public KeyCertOptions copy() {
            return this;
        }

        @Override
        public @Nullable KeyManagerFactory getKeyManagerFactory(Vertx vertx) {
            return null;
        }
    }
}
