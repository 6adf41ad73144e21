package io.metastore.raft.jraft.network;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import io.metastore.raft.Peer;
import java.util.Collection;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Converts member ids to the library's peer ids and back. To the library, a peer is the text
 * host:port, which it writes into the log. Here the host is the member's id and the port has no
 * meaning, so that a member can move to another address and an address can pass to another member.
 * {@link PeerAddresses} knows the address of each id.
 */
public final class PeerIds {
    public static final long NONE = 0;

    private static final int PORT = 1;
    private static final int ID_DIGITS = 16;

    private PeerIds() {}

    public static PeerId peerId(long memberId) {
        return new PeerId(HexFormat.of().toHexDigits(memberId), PORT);
    }

    public static PeerId peerId(Peer peer) {
        return peerId(peer.id());
    }

    public static Configuration voters(Collection<Peer> voters) {
        return new Configuration(voters.stream().map(PeerIds::peerId).toList());
    }

    /** The id of a peer; {@link #NONE} when there is no peer. */
    public static long idOf(@Nullable PeerId peer) {
        return peer == null ? NONE : idOf(peer.getEndpoint());
    }

    /** The id of a peer in the text form that requests contain; {@link #NONE} when it has none. */
    public static long idOf(String peer) {
        try {
            return HexFormat.fromHexDigitsToLong(peer, 0, Math.min(ID_DIGITS, peer.length()));
        } catch (IllegalArgumentException e) {
            return NONE;
        }
    }

    /** The id that an endpoint stands for; {@link #NONE} when it is a real address. */
    public static long idOf(Endpoint endpoint) {
        if (endpoint.getPort() != PORT || endpoint.getIp().length() != ID_DIGITS) {
            return NONE;
        }
        try {
            return HexFormat.fromHexDigitsToLong(endpoint.getIp());
        } catch (IllegalArgumentException e) {
            return NONE;
        }
    }
}
