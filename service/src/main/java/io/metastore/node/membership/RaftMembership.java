package io.metastore.node.membership;

import io.metastore.peer.RaftMembershipResponse;
import io.metastore.raft.Consensus;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Determines what a member is in the Raft configuration: voter, learner or none. Only the leader
 * knows, so other members ask it. Stages never fail: without a reliable answer they complete with
 * one that is not settled. Any thread.
 */
final class RaftMembership {
    private static final RaftMembershipResponse UNSETTLED =
            RaftMembershipResponse.getDefaultInstance();

    private final ClusterView cluster;
    private final Consensus consensus;
    private final PeerRequestSender requests;

    RaftMembership(ClusterView cluster, Consensus consensus, PeerRequestSender requests) {
        this.cluster = cluster;
        this.consensus = consensus;
        this.requests = requests;
    }

    /** What this member knows; settled only while it leads. */
    CompletionStage<RaftMembershipResponse> known(long memberId) {
        return consensus
                .configuration()
                .thenApply(
                        configuration ->
                                RaftMembershipResponse.newBuilder()
                                        .setSettled(true)
                                        .setRemoved(cluster.isRemoved(memberId))
                                        .setVoter(configuration.voters().contains(memberId))
                                        .setLearner(configuration.learners().contains(memberId))
                                        .build())
                .exceptionally(failure -> UNSETTLED);
    }

    /** Answers another member. A removed one may not know the leader, so this one asks for it. */
    CompletionStage<RaftMembershipResponse> answer(long memberId) {
        return cluster.isRemoved(memberId)
                ? ask(consensus.status().leaderId(), memberId)
                : known(memberId);
    }

    /**
     * What another member, or this one, knows.
     *
     * @param askedId the member to ask, 0 when there is none
     */
    CompletionStage<RaftMembershipResponse> ask(long askedId, long memberId) {
        if (askedId == cluster.self()) {
            return known(memberId);
        }
        return askedId == 0
                ? CompletableFuture.completedStage(UNSETTLED)
                : requests.raftMembership(askedId, memberId).exceptionally(failure -> UNSETTLED);
    }
}
