package io.metastore.raft;

import io.metastore.address.UrlHosts;
import io.metastore.api.etcdserverpb.Member;
import java.net.URI;

/**
 * A member and its address.
 *
 * @param id the member id; 0 if it is not known
 * @param host name or address in its peer URL
 * @param port port in its peer URL
 * @param secure whether its peer URL asks for TLS
 */
public record Peer(long id, String host, int port, boolean secure) {
    /** A member of the member list at its first peer URL. */
    public static Peer of(Member member) {
        return at(member.getID(), member.getPeerURLs(0));
    }

    /** The peer that {@code url}, a peer URL with a host and a port, leads to. */
    public static Peer at(long id, String url) {
        URI uri = URI.create(url);
        return new Peer(
                id, UrlHosts.host(uri), UrlHosts.port(uri), "https".equals(uri.getScheme()));
    }
}
