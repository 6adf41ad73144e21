package io.metastore.jdk;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Uses all addresses of a name. Java's sockets and its client of HTTP take only the first, and so
 * miss a server that listens on IPv6 alone, or in the second of two networks. All methods block.
 */
public final class HostAddresses {
    /** The time that one address has to accept a connection while there are others to try. */
    private static final int PROBE_MILLIS = 2000;

    /**
     * Tried first, so that a silent address delays only one request. A process talks to few hosts.
     */
    private static final Map<String, InetAddress> LAST_CHOSEN = new ConcurrentHashMap<>();

    private HostAddresses() {}

    /** The addresses of both families; empty if the name is not known. */
    public static List<InetAddress> of(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    /** Whether any address of the host accepts a connection. */
    public static boolean accepts(String host, int port) {
        return accepting(of(host), port).isPresent();
    }

    /**
     * The address to connect to. If none works, it is the first, so that the caller gets its error.
     */
    public static InetSocketAddress choose(String host, int port) {
        List<InetAddress> all = of(host);
        var first = new InetSocketAddress(host, port);
        if (all.size() <= 1) {
            return first;
        }
        InetAddress last = LAST_CHOSEN.get(host);
        List<InetAddress> ordered =
                all.stream().sorted(Comparator.comparing(each -> !each.equals(last))).toList();
        InetSocketAddress chosen = accepting(ordered, port).orElse(first);
        if (!chosen.isUnresolved()) {
            LAST_CHOSEN.put(host, chosen.getAddress());
        }
        return chosen;
    }

    /** A socket that uses {@link #choose} when it is connected. */
    public static Socket socket() {
        return new Socket() {
            @Override
            public void connect(SocketAddress to, int timeoutMillis) throws IOException {
                var named = (InetSocketAddress) to;
                super.connect(choose(named.getHostString(), named.getPort()), timeoutMillis);
            }
        };
    }

    /**
     * Prepares a request. With HTTPS, the caller sets a factory that creates each {@link #socket}.
     */
    public static HttpURLConnection open(URI url) throws IOException {
        if (url.getScheme().equals("http")
                && url.getHost() != null
                && ProxySelector.getDefault().select(url).equals(List.of(Proxy.NO_PROXY))) {
            int port = url.getPort() < 0 ? url.toURL().getDefaultPort() : url.getPort();
            InetSocketAddress chosen = choose(url.getHost(), port);
            if (!chosen.equals(new InetSocketAddress(url.getHost(), port))) {
                // Only with the server as its own proxy does Java keep the name in the header Host.
                // The proxy's address has no name, because Java would look that up again.
                var server = new InetSocketAddress(chosen.getAddress().getHostAddress(), port);
                return (HttpURLConnection)
                        url.toURL().openConnection(new Proxy(Proxy.Type.HTTP, server));
            }
        }
        return (HttpURLConnection) url.toURL().openConnection();
    }

    private static Optional<InetSocketAddress> accepting(List<InetAddress> addresses, int port) {
        return addresses.stream()
                .map(address -> new InetSocketAddress(address, port))
                .filter(HostAddresses::probe)
                .findFirst();
    }

    private static boolean probe(InetSocketAddress address) {
        try (var socket = new Socket()) {
            socket.connect(address, PROBE_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
