package io.metastore.node.membership;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.node.replication.Leadership;
import io.metastore.peer.ProgressResponse;
import io.metastore.peer.PromotionCheckResponse.Verdict;
import io.metastore.raft.Consensus;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The leader's decision whether a learner may become a voter: it must have applied and synced nine
 * tenths of the leader's log. {@link PromotionInquiry} asks for it. Any thread.
 */
final class PromotionCheck {
    /** In tenths of the leader's log. */
    private static final int READY_TENTHS = 9;

    private final ClusterView cluster;
    private final Leadership leadership;
    private final ReconfigurationRules rules;
    private final Consensus consensus;
    private final PeerRequestSender requests;

    PromotionCheck(
            ClusterView cluster,
            Leadership leadership,
            ReconfigurationRules rules,
            Consensus consensus,
            PeerRequestSender requests) {
        this.cluster = cluster;
        this.leadership = leadership;
        this.rules = rules;
        this.consensus = consensus;
        this.requests = requests;
    }

    /** Never fails; a learner that does not respond is not ready. */
    CompletionStage<Verdict> check(long learnerId) {
        if (!leadership.isSelf()) {
            return CompletableFuture.completedStage(Verdict.NOT_LEADER);
        }
        Optional<Member> learner = cluster.member(learnerId);
        if (learner.isEmpty()) {
            return CompletableFuture.completedStage(Verdict.MEMBER_NOT_FOUND);
        }
        if (!learner.get().getIsLearner()) {
            return CompletableFuture.completedStage(Verdict.MEMBER_NOT_LEARNER);
        }
        return requests.progress(learnerId)
                .thenApply(this::decide)
                .exceptionally(failure -> Verdict.LEARNER_NOT_READY);
    }

    private Verdict decide(ProgressResponse learner) {
        long last = consensus.status().lastLogIndex();
        if (learner.getDiskStalls()
                || 10 * PeerHealth.storedIndexOf(learner) < READY_TENTHS * last) {
            return Verdict.LEARNER_NOT_READY;
        }
        return rules.strict() && !StartedMembers.allowPromotion(cluster.voters())
                ? Verdict.NOT_ENOUGH_STARTED_MEMBERS
                : Verdict.ALLOWED;
    }
}
