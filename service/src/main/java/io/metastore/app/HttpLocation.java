package io.metastore.app;

import io.metastore.message.ClientTls;
import io.metastore.settings.UrlList;
import io.netty.util.NetUtil;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import java.net.InetAddress;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the URL for HTTP of a request that has come to a URL for gRPC. Event loop. */
final class HttpLocation {
    private final List<URI> urls;

    /**
     * @param urls the addresses that serve HTTP
     */
    HttpLocation(List<URI> urls) {
        // Unix sockets have no port, and nobody knows the one that the system chooses for 0.
        this.urls = urls.stream().filter(url -> url.getPort() > 0).toList();
    }

    /** Empty if the client cannot reach one. */
    Optional<String> of(HttpServerRequest request) {
        @Nullable HostAndPort authority = request.authority();
        // What does not begin with a slash could change the host of the URL.
        if (authority == null || !request.uri().startsWith("/")) {
            return Optional.empty();
        }
        InetAddress arrival = address(request.localAddress().hostAddress());
        return of(ClientTls.isOn(request), authority.host(), arrival)
                .map(url -> url + request.uri());
    }

    /**
     * @param tls whether the client uses TLS; it should continue to do so
     * @param host the name by which the client knows this machine
     * @param arrival the address of this machine that the client has connected to
     */
    Optional<String> of(boolean tls, String host, InetAddress arrival) {
        return urls.stream()
                .filter(url -> arrival.isLoopbackAddress() || !address(url).isLoopbackAddress())
                .min(Comparator.comparing(url -> UrlList.isSecure(url) != tls))
                .map(url -> url.getScheme() + "://" + host(url, host, arrival) + port(url));
    }

    private static String host(URI url, String known, InetAddress arrival) {
        InetAddress address = address(url);
        return address.isAnyLocalAddress() || address.equals(arrival) ? known : url.getHost();
    }

    private static String port(URI url) {
        return ":" + url.getPort();
    }

    private static InetAddress address(URI url) {
        return address(url.getHost());
    }

    /** Without an IP address, it is localhost or a Unix socket, and thus this machine. */
    private static InetAddress address(@Nullable String ip) {
        @Nullable InetAddress address =
                ip == null ? null : NetUtil.createInetAddressFromIpAddressString(ip);
        return address == null ? InetAddress.getLoopbackAddress() : address;
    }
}
