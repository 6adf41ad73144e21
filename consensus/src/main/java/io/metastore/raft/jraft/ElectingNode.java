package io.metastore.raft.jraft;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.storage.LogManager;
import com.alipay.sofa.jraft.util.Utils;
import com.google.protobuf.Message;
import org.jspecify.annotations.Nullable;

/** The library's node, mended where it would not notice or replace a lost leader. Any thread. */
class ElectingNode extends NodeImpl {
    /** The request for a vote that a thread is passing to the library. */
    private static final ThreadLocal<@Nullable RequestVoteRequest> ASKED = new ThreadLocal<>();

    final NodeFields fields = new NodeFields(this);

    ElectingNode(String group, PeerId self) {
        super(group, self);
    }

    /**
     * Lets a learner notice that it has lost its leader. Only the election timer does that, and the
     * library does not start it in a member that opens its log as a learner. Clients that require a
     * leader would then keep their watches at a learner that is cut off. The timer of a learner
     * starts no election, because the library checks for each one that the member is a voter.
     */
    void startTimerOfLearner() {
        Configuration group = getCurrentConf();
        if (group != null && group.getLearners().contains(getServerId())) {
            fields.electionTimer().start();
        }
    }

    /**
     * The library refuses a candidate that is no voter in the configuration here. But one whose log
     * is ahead may have a later configuration, in which no leader is elected without this member.
     */
    @Override
    public Message handlePreVoteRequest(RequestVoteRequest request) {
        Message answer = super.handlePreVoteRequest(forLeavingVoter(request));
        var candidate = new LogId(request.getLastLogIndex(), request.getLastLogTerm());
        if (answer instanceof RequestVoteResponse vote
                && !vote.hasErrorResponse()
                && request.getTerm() >= vote.getTerm()
                && getLeaderId() == null
                && candidate.compareTo(fields.log().getLastLogId(false)) > 0) {
            return vote.toBuilder().setGranted(true).build();
        }
        return answer;
    }

    @Override
    public Message handleRequestVoteRequest(RequestVoteRequest request) {
        ASKED.set(request);
        try {
            return super.handleRequestVoteRequest(forLeavingVoter(request));
        } finally {
            ASKED.remove();
        }
    }

    /**
     * The candidate that the library is about to vote for, while it stores the new term of its
     * request. Otherwise the empty peer. Under the node's lock.
     */
    PeerId comingVote(long term) {
        RequestVoteRequest request = ASKED.get();
        if (request == null || request.getTerm() != term) {
            return PeerId.emptyPeer();
        }
        var candidate = new LogId(request.getLastLogIndex(), request.getLastLogTerm());
        return candidate.compareTo(fields.log().getLastLogId(false)) >= 0
                ? PeerId.parsePeer(request.getServerId())
                : PeerId.emptyPeer();
    }

    /**
     * Treats the leader of a term as if it had been silent for an election timeout. Returns false
     * if this member is no follower in that term.
     */
    boolean endLease(long term) {
        writeLock.lock();
        try {
            boolean follows = getNodeState() == State.STATE_FOLLOWER && fields.term() == term;
            if (follows) {
                fields.setLeaseStartMillis(
                        Utils.monotonicMs() - getOptions().getElectionTimeoutMs());
            }
            return follows;
        } finally {
            writeLock.unlock();
        }
    }

    /**
     * A voter that has logged its removal calls no election, so its longer log must not block one.
     * A candidate in the joint configuration also needs the new voters, which have all that was
     * committed since. ADR 0080 has the argument.
     */
    private RequestVoteRequest forLeavingVoter(RequestVoteRequest request) {
        // Under the lock, no leader replaces entries between the looks at the log.
        readLock.lock();
        try {
            return leavesInConfigurationOf(request)
                    ? request.toBuilder().setLastLogIndex(Long.MAX_VALUE).build()
                    : request;
        } finally {
            readLock.unlock();
        }
    }

    private boolean leavesInConfigurationOf(RequestVoteRequest request) {
        LogManager log = fields.log();
        long last = request.getLastLogIndex();
        if (fields.configuration().contains(getServerId())
                || !getNodeState().isActive()
                || last < getLastAppliedLogIndex()
                || log.getTerm(last) != request.getLastLogTerm()) {
            return false;
        }
        var group = log.getConfiguration(last);
        boolean joint = !group.isStable() && group.getId().getIndex() <= last;
        return joint && !group.getConf().contains(getServerId());
    }

    /**
     * An only voter has a lease without end. If it steps down while it adds a second one, the
     * library gives it that lease again, and it would never call an election.
     */
    void limitLease() {
        writeLock.lock();
        try {
            if (fields.leaseStartMillis() == Long.MAX_VALUE) {
                fields.setLeaseStartMillis(Utils.monotonicMs());
            }
        } finally {
            writeLock.unlock();
        }
    }
}
