package io.metastore.node.membership;

import io.metastore.node.replication.Leadership;
import io.metastore.node.runtime.TaskScheduler;
import io.metastore.peer.PromotionCheckResponse;
import io.metastore.peer.PromotionCheckResponse.Verdict;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Asks the leader, which may be this member, for its {@link PromotionCheck}, and repeats the
 * question while there is no leader. Any thread.
 */
final class PromotionInquiry {
    private static final long RETRY_MILLIS = 250;

    private final PromotionCheck own;
    private final Leadership leadership;
    private final PeerRequestSender requests;
    private final TaskScheduler timer;
    private final long timeoutMillis;

    /**
     * @param own the check of this member, for when it leads
     * @param timeoutMillis how long to wait for a leader's decision
     */
    PromotionInquiry(
            PromotionCheck own,
            Leadership leadership,
            PeerRequestSender requests,
            TaskScheduler timer,
            long timeoutMillis) {
        this.own = own;
        this.leadership = leadership;
        this.requests = requests;
        this.timer = timer;
        this.timeoutMillis = timeoutMillis;
    }

    /** Never fails; {@code NOT_LEADER} means that no leader decided in time. */
    CompletionStage<Verdict> ask(long learnerId) {
        CompletableFuture<Verdict> verdict = new CompletableFuture<>();
        ask(learnerId, timeoutMillis / RETRY_MILLIS, verdict);
        return verdict;
    }

    private void ask(long learnerId, long attempts, CompletableFuture<Verdict> verdict) {
        askOnce(learnerId)
                .exceptionally(failure -> Verdict.NOT_LEADER)
                .thenAccept(
                        answer -> {
                            if (answer != Verdict.NOT_LEADER || attempts <= 1) {
                                verdict.complete(answer);
                            } else {
                                timer.after(
                                        RETRY_MILLIS, () -> ask(learnerId, attempts - 1, verdict));
                            }
                        });
    }

    private CompletionStage<Verdict> askOnce(long learnerId) {
        if (!leadership.isKnown()) {
            return CompletableFuture.completedFuture(Verdict.NOT_LEADER);
        }
        return leadership.isSelf()
                ? own.check(learnerId)
                : requests.promotionCheck(leadership.leader().memberId(), learnerId)
                        .thenApply(PromotionCheckResponse::getVerdict);
    }
}
