package io.metastore.raft.jraft;

import io.metastore.peer.PeerIdentity;
import io.metastore.peer.PeerLevels;
import io.metastore.peer.PeerSettings;
import io.metastore.peer.PeerTraffic;
import io.metastore.peer.PeerTransport;
import io.metastore.raft.Peer;
import io.metastore.raft.PeerHandler;
import io.metastore.raft.jraft.network.BoundedExecutor;
import io.metastore.raft.jraft.network.PeerAddresses;
import io.metastore.raft.jraft.network.PeerCalls;
import io.metastore.raft.jraft.network.PeerRequests;
import io.metastore.raft.jraft.storage.LibrarySettings;
import io.metastore.tls.member.Certificates;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Calls the other members, whatever their programs are, from a member that has not opened its log
 * yet. Unlike a {@link BootstrapClient}, it gets the answers that are only for members. Any thread.
 */
public final class EarlyClient implements AutoCloseable {
    static {
        LibrarySettings.apply();
    }

    private final BoundedExecutor resolver = new BoundedExecutor("peer-resolver", 4, 64);
    private final PeerTransport transport;
    private final PeerCalls calls;
    private final int timeoutMillis;

    /**
     * @param highestLevel the highest level that this program can run at
     * @param certificates for members that expect TLS
     */
    public EarlyClient(
            PeerIdentity self,
            int highestLevel,
            List<Peer> others,
            Optional<Certificates> certificates,
            int timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
        var addresses = new PeerAddresses();
        addresses.put(others);
        var settings =
                new PeerSettings(
                        self,
                        new PeerLevels(highestLevel, () -> 0),
                        certificates,
                        timeoutMillis,
                        timeoutMillis,
                        PeerTraffic.NONE);
        transport = new PeerTransport(settings, addresses::of, resolver);
        calls = new PeerCalls(transport, id -> {});
    }

    /** Sends a request that the member answers with {@link PeerHandler#handleAsMember}. */
    public CompletionStage<byte[]> call(long memberId, byte[] request) {
        return calls.call(memberId, PeerRequests.CALL_MEMBER, request, timeoutMillis);
    }

    @Override
    public void close() {
        transport.close();
        resolver.close();
    }
}
