package io.metastore.address;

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

    /** The address as a URL. */
    @Override
    public String toString() {
        String name = host.contains(":") ? "[" + host + "]" : host;
        return (secure ? "https://" : "http://") + name + ":" + port;
    }
}
