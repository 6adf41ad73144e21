package io.metastore.node.membership;

import com.google.common.net.InetAddresses;
import io.metastore.address.PeerAddress;
import io.metastore.raft.Peer;
import java.util.List;
import java.util.Optional;

/**
 * Where this member is for the others, according to its settings. After the first start, the
 * cluster goes by its member list, so the two can differ.
 *
 * @param advertisedUrls {@code --initial-advertise-peer-urls}
 */
public record OwnAddress(List<String> advertisedUrls, String listenHost, int listenPort) {
    /**
     * The default, which a member has if it is restarted without the settings for a new cluster.
     */
    private static final List<String> NOT_SET = List.of("http://localhost:2380");

    public OwnAddress {
        advertisedUrls = List.copyOf(advertisedUrls);
    }

    /** The advertised URLs, if the listed address is none of them. */
    Optional<String> advertisedInsteadOf(Peer listed) {
        boolean same =
                advertisedUrls.stream().anyMatch(url -> Peer.at(listed.id(), url).equals(listed));
        return same || advertisedUrls.equals(NOT_SET)
                ? Optional.empty()
                : Optional.of(String.join(",", advertisedUrls));
    }

    /**
     * The URL at which this member listens, if the listed address does not lead there without a
     * proxy. A name may stand for any address.
     */
    Optional<String> listeningInsteadOf(Peer listed) {
        boolean comparable = isOneAddress(listenHost) && isOneAddress(listed.host());
        var listening =
                new Peer(
                        listed.id(),
                        comparable ? listenHost : listed.host(),
                        listenPort,
                        listed.secure());
        return listening.equals(listed) ? Optional.empty() : Optional.of(url(listening));
    }

    private static boolean isOneAddress(String host) {
        String bare = host.replace("[", "").replace("]", "");
        return InetAddresses.isInetAddress(bare)
                && !InetAddresses.forString(bare).isAnyLocalAddress();
    }

    static String url(Peer peer) {
        return new PeerAddress(peer.host(), peer.port(), peer.secure()).toString();
    }
}
