package io.metastore.node.membership;

import io.metastore.node.replication.Leadership;
import io.metastore.node.runtime.TaskScheduler;
import io.metastore.peer.RaftMembershipResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** Waits until the Raft configuration has followed a change of the member list. Any thread. */
final class ConfigurationWaiter {
    static final long RETRY_MILLIS = 10;

    private final RaftMembership membership;
    private final Leadership leadership;
    private final TaskScheduler timer;
    private final long timeoutMillis;

    ConfigurationWaiter(
            RaftMembership membership,
            Leadership leadership,
            TaskScheduler timer,
            long timeoutMillis) {
        this.membership = membership;
        this.leadership = leadership;
        this.timer = timer;
        this.timeoutMillis = timeoutMillis;
    }

    /** Completes when the leader confirms that a member votes; fails after the time-out. */
    CompletionStage<Void> untilVoter(long memberId) {
        return until(memberId, RaftMembershipResponse::getVoter);
    }

    /** Completes when the leader confirms that a member has left; fails after the time-out. */
    CompletionStage<Void> untilGone(long memberId) {
        return until(memberId, member -> !member.getVoter() && !member.getLearner());
    }

    private CompletionStage<Void> until(
            long memberId, Predicate<RaftMembershipResponse> condition) {
        CompletableFuture<Void> reached = new CompletableFuture<>();
        ask(memberId, condition, timer.nanoTime(), reached);
        return reached;
    }

    private void ask(
            long memberId,
            Predicate<RaftMembershipResponse> condition,
            long startNanos,
            CompletableFuture<Void> reached) {
        membership
                .ask(leadership.leader().memberId(), memberId)
                .thenAccept(
                        member -> {
                            if (member.getSettled() && condition.test(member)) {
                                reached.complete(null);
                            } else if (timer.nanoTime() - startNanos >= timeoutMillis * 1_000_000) {
                                reached.completeExceptionally(
                                        leadership.timeoutOf(startNanos).exception());
                            } else {
                                timer.after(
                                        RETRY_MILLIS,
                                        () -> ask(memberId, condition, startNanos, reached));
                            }
                        });
    }
}
