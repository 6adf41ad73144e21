package io.metastore.raft.jraft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosure;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import io.metastore.raft.jraft.network.ExtraFields;
import io.metastore.raft.jraft.network.Replicators;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends the commit index to followers in a heartbeat when the leader has no entries to send that
 * would carry it. A follower that has yet to confirm the entries takes the index only with {@link
 * EarlyCommits}. Unless it says so, it is notified again after its confirmation. Each follower has
 * at most one of these heartbeats in flight; the next one covers everything committed meanwhile.
 * Any thread.
 */
final class CommitIndexNotifier {
    /** See {@link Replicators#sendHeartbeat}. */
    interface Heartbeats {
        void send(PeerId follower, RpcResponseClosure<AppendEntriesResponse> done);
    }

    /** A follower that lacks more entries is away, or learns the index from the next ones. */
    static final int UNCONFIRMED_MAX = 64;

    private final Heartbeats heartbeats;
    private final Map<PeerId, Follower> followers = new ConcurrentHashMap<>();

    CommitIndexNotifier(Heartbeats heartbeats) {
        this.heartbeats = heartbeats;
    }

    /** All entries up to {@code index} are committed. */
    void committed(Collection<PeerId> members, PeerId self, long index) {
        for (PeerId member : members) {
            if (!member.equals(self)) {
                follower(member).committed(index);
            }
        }
    }

    /** The follower has confirmed that it has all entries up to {@code index}. */
    void matched(PeerId follower, long index) {
        follower(follower).matched(index);
    }

    private Follower follower(PeerId member) {
        return followers.computeIfAbsent(member, Follower::new);
    }

    /**
     * Indexes only grow. One left over from an earlier leadership costs an unnecessary heartbeat.
     */
    private final class Follower {
        private final PeerId member;
        private long committed;
        private long matched;
        private long sent;
        private long notified;
        private boolean inFlight;

        Follower(PeerId member) {
            this.member = member;
        }

        synchronized void committed(long index) {
            committed = Math.max(committed, index);
            notifyIfDue();
        }

        synchronized void matched(long index) {
            matched = Math.max(matched, index);
            notifyIfDue();
        }

        private void notifyIfDue() {
            boolean confirmed = matched >= committed;
            boolean worthTrying = sent < committed && committed - matched <= UNCONFIRMED_MAX;
            if (inFlight || committed <= notified || !(confirmed || worthTrying)) {
                return;
            }
            inFlight = true;
            sent = committed;
            long certain = Math.min(committed, matched);
            heartbeats.send(
                    member,
                    new RpcResponseClosureAdapter<AppendEntriesResponse>() {
                        @Override
                        public void run(Status status) {
                            long told =
                                    status.isOk() ? ExtraFields.committedIndexIn(getResponse()) : 0;
                            answered(Math.max(certain, told), status.isOk());
                        }
                    });
        }

        private synchronized void answered(long index, boolean reached) {
            inFlight = false;
            // A follower that was not reached learns the index from the library's regular
            // heartbeats.
            if (reached) {
                notified = Math.max(notified, index);
                notifyIfDue();
            }
        }
    }
}
