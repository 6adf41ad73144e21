package io.metastore.address;

import io.metastore.jdk.HostAddresses;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Where a member is reached.
 *
 * @param host a name, which is looked up for each connection, or an IP address
 * @param secure whether the member expects TLS
 */
public record PeerAddress(String host, int port, boolean secure) {
    public PeerAddress {
        // URLs have brackets around IPv6 addresses, certificates do not.
        host = host.replaceAll("[\\[\\]]", "");
    }

    /** Reads a URL with a host and a port. */
    public static PeerAddress of(String url) {
        URI uri = URI.create(url);
        return new PeerAddress(
                UrlHosts.host(uri), UrlHosts.port(uri), "https".equals(uri.getScheme()));
    }

    /**
     * Whether both lists have as many URLs, and each {@link #resolvesLike} one of the other list.
     * May block.
     */
    public static boolean resolveAlike(List<String> some, List<String> others) {
        return Set.copyOf(some).equals(Set.copyOf(others))
                || (some.size() == others.size() && covers(some, others) && covers(others, some));
    }

    private static boolean covers(List<String> some, List<String> others) {
        return others.stream()
                .allMatch(
                        url -> some.stream().map(PeerAddress::of).anyMatch(of(url)::resolvesLike));
    }

    /**
     * Whether scheme and port are equal, and the hosts are equal or share an address. May wait for
     * a name server.
     */
    public boolean resolvesLike(PeerAddress other) {
        return secure == other.secure
                && port == other.port
                && (host.equalsIgnoreCase(other.host)
                        || !Collections.disjoint(
                                HostAddresses.of(host), HostAddresses.of(other.host)));
    }

    /** The address as a URL. */
    @Override
    public String toString() {
        String name = host.contains(":") ? "[" + host + "]" : host;
        return (secure ? "https://" : "http://") + name + ":" + port;
    }
}
