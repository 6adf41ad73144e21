package io.metastore.raft.jraft.network;

import com.google.protobuf.Empty;
import io.metastore.address.PeerAddress;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.peer.AnswerReceiver;
import io.metastore.peer.ClusterResponse;
import io.metastore.peer.PeerTransport;
import io.metastore.peer.RequestFailure;
import io.metastore.peer.RequestHandlers;
import io.metastore.raft.Peer;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Knows who belongs to the group. A member that was away may not have heard of a new one that leads
 * now, and could not learn of it from anyone else's log. It therefore asks the members that it
 * knows. The new one is refused until they have answered. Any thread; never blocks.
 */
final class MemberLookup {
    private static final long TIMEOUT_MILLIS = 1000;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final long self;
    private final PeerAddresses addresses;
    private final LongPredicate configured;
    private final PeerTransport transport;
    private final Consumer<Collection<Peer>> found;
    private final AtomicLong askedNanos = new AtomicLong(System.nanoTime() - PAUSE_NANOS);

    /**
     * @param configured whether a member is in the configuration in this member's log
     * @param found takes members that were not known before
     */
    MemberLookup(
            long self,
            PeerAddresses addresses,
            LongPredicate configured,
            PeerTransport transport,
            Consumer<Collection<Peer>> found) {
        this.self = self;
        this.addresses = addresses;
        this.configured = configured;
        this.transport = transport;
        this.found = found;
    }

    boolean isMember(long memberId) {
        boolean known = addresses.contains(memberId) || configured.test(memberId);
        long now = System.nanoTime();
        long asked = askedNanos.get();
        if (!known && now - asked >= PAUSE_NANOS && askedNanos.compareAndSet(asked, now)) {
            addresses.all().stream().filter(peer -> peer.id() != self).forEach(this::ask);
        }
        return known;
    }

    private void ask(Peer peer) {
        transport.send(
                peer.id(),
                PeerRequests.KNOWN_MEMBERS,
                Empty.getDefaultInstance(),
                TIMEOUT_MILLIS,
                new AnswerReceiver<ClusterResponse>() {
                    @Override
                    public void answered(ClusterResponse cluster) {
                        List<Peer> news =
                                cluster.getMembersList().stream()
                                        .filter(member -> !addresses.contains(member.getID()))
                                        .map(Peer::of)
                                        .toList();
                        if (!news.isEmpty()) {
                            found.accept(news);
                        }
                    }

                    @Override
                    public void failed(RequestFailure failure) {
                        // Another member may answer. If none does, the next attempt asks again.
                    }
                });
    }

    /** Answers the same question of others. */
    void addTo(RequestHandlers handlers) {
        handlers.on(
                PeerRequests.KNOWN_MEMBERS,
                (sender, request, answer) -> {
                    ClusterResponse.Builder cluster = ClusterResponse.newBuilder();
                    addresses.all().forEach(peer -> cluster.addMembers(describe(peer)));
                    answer.send(cluster.build());
                });
    }

    private static Member describe(Peer peer) {
        return Member.newBuilder()
                .setID(peer.id())
                .addAllPeerURLs(peer.addresses().stream().map(PeerAddress::toString).toList())
                .build();
    }
}
