package io.metastore.raft.jraft.network;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import io.metastore.address.PeerAddress;
import io.metastore.peer.OriginCheck;
import io.metastore.peer.PeerIdentity;
import io.metastore.peer.PeerListener;
import io.metastore.peer.PeerSettings;
import io.metastore.peer.PeerTraffic;
import io.metastore.peer.PeerTransport;
import io.metastore.peer.RequestHandlers;
import io.metastore.raft.ConsensusConfig;
import io.metastore.raft.ConsensusObserver;
import io.metastore.raft.Peer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/** A member's connections with the others, and what it knows about them. Any thread. */
public final class PeerNetwork implements AutoCloseable {
    private static final int THREADS = 4;
    private static final int SLOW_THREADS = 16;
    private static final int FILE_THREADS = 2;
    private static final int QUEUE_MAX = 4096;
    private static final long WRITE_AGAIN_SECONDS = 5;

    private final ConsensusConfig config;
    private final PeerAccess access;
    private final PeersFile file;
    private final PeerAddresses addresses = new PeerAddresses();
    private final BoundedExecutor threads = new BoundedExecutor("raft-peer", THREADS, QUEUE_MAX);
    private final BoundedExecutor slowThreads =
            new BoundedExecutor("raft-peer-slow", SLOW_THREADS, QUEUE_MAX);
    private final BoundedExecutor fileThreads =
            new BoundedExecutor("raft-snapshot-sender", FILE_THREADS, QUEUE_MAX);
    private final RequestHandlers handlers = new RequestHandlers();
    private final PeerTransport transport;
    private final PeerListener listener;
    private final PeerCalls calls;
    private volatile LongConsumer disconnects = member -> {};

    /**
     * @param file remembers the addresses of members
     * @param silenceMillis see {@link PeerSettings}
     */
    public PeerNetwork(
            ConsensusConfig config,
            Path file,
            PeerAccess access,
            int silenceMillis,
            NodeImpl node,
            ConsensusObserver observer) {
        this.config = config;
        this.access = access;
        this.file =
                new PeersFile(
                        file,
                        CompletableFuture.delayedExecutor(WRITE_AGAIN_SECONDS, TimeUnit.SECONDS));
        List<Peer> members = new ArrayList<>(config.peers());
        members.addAll(this.file.read());
        if (config.forceNewCluster()) {
            this.file.remove(others(members));
        }
        addresses.put(notRemoved(members));
        var settings =
                new PeerSettings(
                        new PeerIdentity(config.group(), config.self().id()),
                        access.levels(),
                        access.certificates(),
                        config.electionTimeoutMillis(),
                        silenceMillis,
                        traffic(observer));
        transport = new PeerTransport(settings, addresses::of, slowThreads);
        calls = new PeerCalls(transport, observer::sendFailed);
        var lookup =
                new MemberLookup(
                        config.self().id(),
                        addresses,
                        id -> isConfigured(node, id),
                        transport,
                        this::reachAt);
        lookup.addTo(handlers);
        listener =
                new PeerListener(
                        settings,
                        access.limits(),
                        id -> !this.file.isRemoved(id) && lookup.isMember(id),
                        handlers,
                        access.originChecked()
                                ? new OriginCheck(slowThreads, settings.traffic())
                                : OriginCheck.OFF);
    }

    private Set<Long> others(Collection<Peer> members) {
        return members.stream()
                .map(Peer::id)
                .filter(id -> id != config.self().id())
                .collect(Collectors.toSet());
    }

    private List<Peer> notRemoved(Collection<Peer> members) {
        return members.stream().filter(member -> !file.isRemoved(member.id())).toList();
    }

    private PeerTraffic traffic(ConsensusObserver observer) {
        return new PeerTraffic() {

            @Override
            public void sent(long memberId, long bytes) {
                observer.sent(memberId, bytes);
            }

            @Override
            public void received(long memberId, long bytes) {
                observer.received(memberId, bytes);
            }

            @Override
            public void disconnected(long memberId) {
                disconnects.accept(memberId);
            }

            @Override
            public void connectionDropped() {
                observer.connectionDropped();
            }

            @Override
            public void connectionRejected() {
                observer.connectionRejected();
            }
        };
    }

    private static boolean isConfigured(NodeImpl node, long memberId) {
        Configuration configuration = node.getCurrentConf();
        PeerId peer = PeerIds.peerId(memberId);
        return configuration != null
                && (configuration.contains(peer) || configuration.getLearners().contains(peer));
    }

    public PeerTransport transport() {
        return transport;
    }

    /** The listener gets each member whose connection has ended. It must not block. */
    public void onDisconnect(LongConsumer listener) {
        disconnects = listener;
    }

    public PeerCalls calls() {
        return calls;
    }

    /** To be completed before {@link #open}. */
    public RequestHandlers handlers() {
        return handlers;
    }

    /** Lets members fetch snapshots. Votes and reads do not wait for the disk because of that. */
    public void serve(SnapshotFileService files) {
        handlers.on(
                PeerRequests.GET_FILE,
                (sender, request, response) ->
                        fileThreads.execute(() -> files.read(sender, request, response)));
    }

    /** For requests that may block for a moment, such as votes. */
    public BoundedExecutor threads() {
        return threads;
    }

    /**
     * For what may take minutes: fetching a snapshot, or looking up a name without a name server.
     * Votes must not wait for that.
     */
    public BoundedExecutor slowThreads() {
        return slowThreads;
    }

    /** Records where members are reached, for this run and for the next start. */
    public void reachAt(Collection<Peer> members) {
        // The log still names those that were removed by force.
        List<Peer> present = notRemoved(members);
        addresses.put(present);
        if (file.add(present)) {
            slowThreads.execute(file::writeIfChanged);
        }
    }

    /** This member has become the only one. It never listens to the others again. */
    public void othersRemoved() {
        file.write();
    }

    /** Starts to listen. */
    public void open() {
        try {
            var first = new InetSocketAddress(config.listenHost(), config.listenPort());
            listener.open(first, access.secure());
            for (PeerAddress address : access.further()) {
                var next = new InetSocketAddress(address.host(), address.port());
                listener.open(next, address.secure());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops listening. The member can still send. */
    public void closeListener() {
        listener.close();
    }

    @Override
    public void close() {
        transport.close();
        threads.close();
        slowThreads.close();
        fileThreads.close();
        file.writeIfChanged();
    }

    /** Where a member is reached. */
    public Optional<Peer> addressOf(long memberId) {
        return addresses.all().stream().filter(peer -> peer.id() == memberId).findFirst();
    }
}
