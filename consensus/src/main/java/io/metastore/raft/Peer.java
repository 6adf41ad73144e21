package io.metastore.raft;

import io.metastore.address.PeerAddress;
import io.metastore.address.UrlHosts;
import io.metastore.api.etcdserverpb.Member;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;

/**
 * A member and its addresses.
 *
 * @param id the member id; 0 if it is not known
 * @param host name or address in its first peer URL
 * @param port port in that URL
 * @param secure whether that URL asks for TLS
 * @param further its other peer URLs
 */
public record Peer(long id, String host, int port, boolean secure, List<PeerAddress> further) {
    public Peer {
        further = List.copyOf(further);
    }

    public Peer(long id, String host, int port, boolean secure) {
        this(id, host, port, secure, List.of());
    }

    /** A member of the member list, with all of its peer URLs. */
    public static Peer of(Member member) {
        return at(member.getID(), member.getPeerURLs(0))
                .withFurther(
                        member.getPeerURLsList().stream().skip(1).map(PeerAddress::of).toList());
    }

    public Peer withFurther(List<PeerAddress> others) {
        return new Peer(id, host, port, secure, others);
    }

    /** All of its peer URLs, in the order in which they are tried. */
    public List<PeerAddress> addresses() {
        return Stream.concat(Stream.of(new PeerAddress(host, port, secure)), further.stream())
                .toList();
    }

    /** The peer that {@code url}, a peer URL with a host and a port, leads to. */
    public static Peer at(long id, String url) {
        URI uri = URI.create(url);
        return new Peer(
                id, UrlHosts.host(uri), UrlHosts.port(uri), "https".equals(uri.getScheme()));
    }
}
