package io.metastore.raft.jraft.network;

import io.metastore.address.PeerAddress;
import io.metastore.raft.Peer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The addresses of members, by id. The address of a removed member stays known, because the leader
 * still has to tell it about its removal. Ids are never reused. Any thread.
 */
public final class PeerAddresses {
    private final Map<Long, Peer> byId = new ConcurrentHashMap<>();

    public void put(Collection<Peer> peers) {
        peers.forEach(peer -> byId.put(peer.id(), peer));
    }

    boolean contains(long memberId) {
        return byId.containsKey(memberId);
    }

    Collection<Peer> all() {
        return List.copyOf(byId.values());
    }

    /** Where a member is reached; empty when the member is not known. */
    public List<PeerAddress> of(long memberId) {
        Peer peer = byId.get(memberId);
        return peer == null ? List.of() : peer.addresses();
    }
}
