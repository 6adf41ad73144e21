package io.metastore.raft.jraft;

import io.metastore.address.PeerAddress;
import io.metastore.peer.PeerIdentity;
import io.metastore.peer.PeerLevels;
import io.metastore.peer.PeerSettings;
import io.metastore.peer.PeerTraffic;
import io.metastore.peer.PeerTransport;
import io.metastore.raft.Peer;
import io.metastore.raft.PeerHandler;
import io.metastore.raft.jraft.network.BoundedExecutor;
import io.metastore.raft.jraft.network.PeerCalls;
import io.metastore.raft.jraft.network.PeerRequests;
import io.metastore.raft.jraft.storage.LibrarySettings;
import io.metastore.tls.member.Certificates;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Calls the server at an address from a process that does not belong to a group yet. Any thread.
 */
public final class BootstrapClient implements AutoCloseable {
    private static final int SILENCE_MILLIS = 5000;

    static {
        LibrarySettings.apply();
    }

    private final BoundedExecutor resolver = new BoundedExecutor("peer-resolver", 4, 64);
    private final PeerTransport transport;
    private final PeerCalls calls;

    /** Stands for the members, whose ids are not known yet. */
    private final List<List<PeerAddress>> servers = new CopyOnWriteArrayList<>();

    /**
     * @param certificates for servers that expect TLS
     * @param connectTimeoutMillis how long to wait for a connection
     */
    public BootstrapClient(Optional<Certificates> certificates, int connectTimeoutMillis) {
        var settings =
                new PeerSettings(
                        PeerIdentity.STRANGER,
                        PeerLevels.NONE,
                        certificates,
                        connectTimeoutMillis,
                        SILENCE_MILLIS,
                        PeerTraffic.NONE);
        transport = new PeerTransport(settings, number -> servers.get((int) number), resolver);
        calls = new PeerCalls(transport, number -> {});
    }

    /** Sends a request that the server answers with {@link PeerHandler#handleStranger}. */
    public CompletionStage<byte[]> call(Peer peer, byte[] request, long timeoutMillis) {
        return calls.call(numberOf(peer), PeerRequests.CALL_SERVER, request, timeoutMillis);
    }

    private synchronized int numberOf(Peer peer) {
        List<PeerAddress> addresses = peer.addresses();
        if (!servers.contains(addresses)) {
            servers.add(addresses);
        }
        return servers.indexOf(addresses);
    }

    @Override
    public void close() {
        transport.close();
        resolver.close();
    }
}
