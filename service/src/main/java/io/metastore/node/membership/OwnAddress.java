package io.metastore.node.membership;

import com.google.common.net.InetAddresses;
import io.metastore.address.PeerAddress;
import io.metastore.raft.ConsensusConfig;
import io.metastore.raft.Peer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where this member is for the others, according to its settings. After the first start, the
 * cluster goes by its member list, so the two can differ.
 *
 * @param advertisedUrls {@code --initial-advertise-peer-urls}
 * @param aliases other spellings of those, with which the member has entered the member list
 */
public record OwnAddress(
        List<String> advertisedUrls, List<PeerAddress> aliases, String listenHost, int listenPort) {
    /**
     * The default, which a member has if it is restarted without the settings for a new cluster.
     */
    private static final List<String> NOT_SET = List.of("http://localhost:2380");

    public OwnAddress {
        advertisedUrls = List.copyOf(advertisedUrls);
        aliases = List.copyOf(aliases);
    }

    /** May wait for a name server, which the thread that compares the addresses later must not. */
    public static OwnAddress of(List<String> advertisedUrls, ConsensusConfig config) {
        List<PeerAddress> advertised = advertisedUrls.stream().map(PeerAddress::of).toList();
        List<PeerAddress> aliases =
                advertisedUrls.equals(NOT_SET)
                        ? List.of()
                        : config.self().addresses().stream()
                                .filter(
                                        first ->
                                                !advertised.contains(first)
                                                        && advertised.stream()
                                                                .anyMatch(first::resolvesLike))
                                .toList();
        return new OwnAddress(advertisedUrls, aliases, config.listenHost(), config.listenPort());
    }

    /** The advertised URLs, if no listed address is among them. */
    Optional<String> advertisedInsteadOf(Peer listed) {
        boolean same =
                Stream.concat(advertisedUrls.stream().map(PeerAddress::of), aliases.stream())
                        .anyMatch(listed.addresses()::contains);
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
        // With several URLs, the first listener need not belong to the first of them.
        return !listed.further().isEmpty() || listening.equals(listed)
                ? Optional.empty()
                : Optional.of(url(listening));
    }

    private static boolean isOneAddress(String host) {
        String bare = host.replace("[", "").replace("]", "");
        return InetAddresses.isInetAddress(bare)
                && !InetAddresses.forString(bare).isAnyLocalAddress();
    }

    static String url(Peer peer) {
        return peer.addresses().stream()
                .map(PeerAddress::toString)
                .collect(Collectors.joining(","));
    }
}
