package io.metastore.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.member.Identity;
import io.metastore.node.FakeConsensus;
import io.metastore.node.ReplicaFixture;
import io.metastore.peer.PromotionCheckResponse;
import io.metastore.peer.PromotionCheckResponse.Verdict;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Member 1 asks the leader, member 2, whether member 3 may vote. */
final class LearnerPromotionTest {
    private static final long TIMEOUT_MILLIS = 1_000;

    private final ReplicaFixture member = new ReplicaFixture(1);
    private final FakeConsensus consensus = new FakeConsensus();
    private final PeerRequestSender requests = new PeerRequestSender(consensus);
    private final ClusterView cluster =
            new ClusterView(
                    new Identity(9, 1, "one", List.of(), List.of()),
                    member.members,
                    Placement.DEFAULT);
    private final LearnerPromotion promotion =
            new LearnerPromotion(
                    new PromotionInquiry(
                            new PromotionCheck(
                                    cluster,
                                    member.leadership,
                                    new ReconfigurationRules(
                                            true, 1, TIMEOUT_MILLIS, false, PeerPort.OPEN),
                                    consensus,
                                    requests),
                            member.leadership,
                            requests,
                            member.timer.scheduler(),
                            TIMEOUT_MILLIS),
                    member.proposals,
                    new ConfigurationWaiter(
                            new RaftMembership(cluster, consensus, requests),
                            member.leadership,
                            member.timer.scheduler(),
                            TIMEOUT_MILLIS));

    @BeforeEach
    void follow() {
        member.replica.leaderChanged(2, 1);
    }

    @Test
    void the_error_says_what_the_leader_objects_to() {
        leaderAnswers(PromotionCheckResponse.newBuilder().setVerdict(Verdict.LEARNER_NOT_READY));

        assertThat(promote()).isEqualTo(EtcdError.LEARNER_NOT_READY);
    }

    @Test
    void a_verdict_that_only_newer_leaders_know_promotes_nobody() {
        leaderAnswers(PromotionCheckResponse.newBuilder().setVerdictValue(99));

        assertThat(promote()).isEqualTo(EtcdError.TIMEOUT);
        assertThat(member.sent).isEmpty();
    }

    @Test
    void the_question_is_repeated_until_a_member_leads() {
        leaderAnswers(PromotionCheckResponse.newBuilder().setVerdict(Verdict.NOT_LEADER));
        CompletableFuture<?> answer = promotion.promote(3, Runnable::run).toCompletableFuture();
        assertThat(answer).isNotDone();

        leaderAnswers(PromotionCheckResponse.newBuilder().setVerdict(Verdict.ALLOWED));
        member.timer.passMillis(TIMEOUT_MILLIS / 2);

        assertThat(member.sent).hasSize(1);
    }

    private void leaderAnswers(PromotionCheckResponse.Builder response) {
        byte[] bytes = response.build().toByteArray();
        consensus.memberCalls = (id, request) -> CompletableFuture.completedFuture(bytes);
    }

    private EtcdError promote() {
        return promotion
                .promote(3, Runnable::run)
                .<EtcdError>handle(
                        (response, failure) -> ((EtcdException) failure.getCause()).error())
                .toCompletableFuture()
                .join();
    }
}
