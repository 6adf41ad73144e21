package io.metastore.node.membership;

import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.MemberPromoteResponse;
import io.metastore.command.Command;
import io.metastore.command.MemberPromotion;
import io.metastore.node.replication.Proposals;
import io.metastore.peer.PromotionCheckResponse.Verdict;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Makes a learner a voter, in three steps:
 *
 * <ol>
 *   <li>The leader decides whether the learner is ready ({@link PromotionCheck}).
 *   <li>A command in the log changes the member list.
 *   <li>The leader changes the Raft configuration accordingly ({@link Reconfiguration}).
 * </ol>
 *
 * <p>Works at any member and on any thread.
 */
final class LearnerPromotion {
    private final PromotionInquiry inquiry;
    private final Proposals proposals;
    private final ConfigurationWaiter configuration;

    LearnerPromotion(
            PromotionInquiry inquiry, Proposals proposals, ConfigurationWaiter configuration) {
        this.inquiry = inquiry;
        this.proposals = proposals;
        this.configuration = configuration;
    }

    /**
     * Completes, on any thread, when the member votes.
     *
     * @param executor where the command's response is delivered
     */
    CompletionStage<MemberPromoteResponse> promote(long id, Executor executor) {
        return inquiry.ask(id)
                .thenCompose(
                        verdict ->
                                verdict == Verdict.ALLOWED
                                        ? propose(id, executor)
                                        : CompletableFuture.failedStage(error(verdict).exception()))
                .thenCompose(
                        response -> configuration.untilVoter(id).thenApply(reached -> response));
    }

    private CompletionStage<MemberPromoteResponse> propose(long id, Executor executor) {
        MemberPromotion promotion = MemberPromotion.newBuilder().setId(id).build();
        return proposals
                .submit(Command.newBuilder().setMemberPromotion(promotion).build(), executor)
                .thenApply(MemberPromoteResponse.class::cast);
    }

    private static EtcdError error(Verdict verdict) {
        return switch (verdict) {
            case MEMBER_NOT_FOUND -> EtcdError.MEMBER_NOT_FOUND;
            case MEMBER_NOT_LEARNER -> EtcdError.MEMBER_NOT_LEARNER;
            case LEARNER_NOT_READY -> EtcdError.LEARNER_NOT_READY;
            case NOT_ENOUGH_STARTED_MEMBERS -> EtcdError.MEMBER_NOT_ENOUGH_STARTED;
            // Without a decision that this version understands, the learner is not promoted.
            case NOT_LEADER, UNSPECIFIED, UNRECOGNIZED, ALLOWED -> EtcdError.TIMEOUT;
        };
    }
}
