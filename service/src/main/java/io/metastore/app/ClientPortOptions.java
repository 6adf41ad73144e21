package io.metastore.app;

import io.metastore.app.config.NodeConfig;
import io.metastore.settings.UrlList;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.vertx.http.HttpServerOptionsCustomizer;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpServerOptions;
import jakarta.inject.Singleton;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Gives clients room to send many requests without waiting for an answer in between, adds TLS, and
 * remembers how the platform serves the client port, so that further ports are served alike.
 */
@Singleton
final class ClientPortOptions implements HttpServerOptionsCustomizer {
    /** What a client may send on all streams of a connection before it hears that it was read. */
    private static final int CONNECTION_WINDOW_BYTES = 16 * 1024 * 1024;

    private final URI platformUrl;
    private final List<URI> httpUrls;
    private final Optional<ListenerTls> tls;
    private volatile HttpServerOptions options = new HttpServerOptions();

    ClientPortOptions(NodeConfig config, MemberCertificates certificates, MeterRegistry registry) {
        platformUrl = config.urls().listenClient().get(0);
        httpUrls = config.urls().listenHttp();
        Set<String> versions = Set.copyOf(config.security().clients().versions());
        int waitingMax = config.connections().waitingPerAddressMax();
        tls =
                certificates
                        .clients()
                        .map(own -> ListenerTls.of(own, versions, waitingMax, registry));
    }

    @Override
    public void customizeHttpServer(HttpServerOptions options) {
        // A stream begins with a small window, which grows when a large request has its turn.
        options.getInitialSettings()
                .setInitialWindowSize(Http2Settings.DEFAULT_INITIAL_WINDOW_SIZE);
        options.setHttp2ConnectionWindowSize(CONNECTION_WINDOW_BYTES);
        this.options = new HttpServerOptions(options);
        secure(options, platformUrl);
    }

    @Override
    public void customizeDomainSocketServer(HttpServerOptions options) {
        customizeHttpServer(options);
    }

    /** Options for a server at another URL, the caller's own. */
    HttpServerOptions at(URI url) {
        var copy = new HttpServerOptions(options);
        if (httpUrls.contains(url)) {
            // As in etcd, HTTP/2 needs TLS there.
            copy.setHttp2ClearTextEnabled(false);
        }
        secure(copy, url);
        return copy;
    }

    private void secure(HttpServerOptions options, URI url) {
        if (UrlList.isSecure(url)) {
            tls.orElseThrow().addTo(options);
        }
    }
}
