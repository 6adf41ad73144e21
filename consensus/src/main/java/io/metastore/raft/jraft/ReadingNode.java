package io.metastore.raft.jraft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.EnumOutter.ReadOnlyType;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.ReadOnlyOption;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosure;

/**
 * The library's node, mended where a leader would give out a stale read index (ADR 0080). The
 * library looks only at the new voters of a change, and always counts the leader among them. If
 * there is just one, it answers with its commit index at once. But a new leader may not know yet
 * what its predecessor has committed, and one that is being removed may have a successor already.
 * Any thread.
 */
class ReadingNode extends ElectingNode {
    private volatile long termWithoutLease;

    ReadingNode(String group, PeerId self) {
        super(group, self);
    }

    /** From now on, a majority confirms each read in this term. Never waits. */
    void giveUpLease(long term) {
        termWithoutLease = term;
    }

    /** The reads of this member and of all others come here. A refused one is tried again. */
    @Override
    public void handleReadIndexRequest(
            ReadIndexRequest request, RpcResponseClosure<ReadIndexResponse> done) {
        readLock.lock();
        try {
            if (isLeader(false) && !mayConfirmReads()) {
                done.run(new Status(RaftError.EAGAIN, "the leader is new, or is being removed"));
            } else {
                super.handleReadIndexRequest(inOwnMode(request), done);
            }
        } finally {
            readLock.unlock();
        }
    }

    /**
     * The library lets a follower choose a lease, although this leader has announced to use none.
     */
    private ReadIndexRequest inOwnMode(ReadIndexRequest request) {
        return request.getReadOnlyOptions() != ReadOnlyType.READ_ONLY_SAFE && !servesByLease()
                ? request.toBuilder().setReadOnlyOptions(ReadOnlyType.READ_ONLY_SAFE).build()
                : request;
    }

    private boolean servesByLease() {
        return getRaftOptions().getReadOnlyOptions() != ReadOnlyOption.ReadOnlySafe
                && fields.term() > termWithoutLease;
    }

    private boolean mayConfirmReads() {
        Configuration voters = fields.configuration().getConf();
        // With several voters, the library checks the term itself.
        return voters.contains(getServerId()) && (voters.size() > 1 || hasCommittedInItsTerm());
    }

    private boolean hasCommittedInItsTerm() {
        return fields.log().getTerm(fields.committedIndex()) == fields.term();
    }
}
