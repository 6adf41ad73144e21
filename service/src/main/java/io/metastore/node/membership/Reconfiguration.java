package io.metastore.node.membership;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.jdk.Background;
import io.metastore.node.membership.ReconfigurationPlan.Step;
import io.metastore.node.replication.Leadership;
import io.metastore.node.runtime.TaskScheduler;
import io.metastore.raft.Consensus;
import io.metastore.raft.GroupChange;
import io.metastore.raft.GroupConfiguration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Makes the Raft configuration follow the member list while this member leads. It compares the two
 * and takes the step that {@link ReconfigurationPlan} returns. A failed step is not remembered; the
 * next comparison finds what is left to do. Runs on the timer, one step at a time.
 */
public final class Reconfiguration {
    /** How often the leader compares while member list and configuration differ. */
    static final long TICK_MILLIS = 100;

    /** Entries that a member may be behind and still count as caught up. */
    static final long BEHIND_ENTRIES_MAX = 1000;

    /** A member list that the configuration agreed with, in a term of this leader. */
    private record Settled(long term, List<Member> members) {}

    private final ClusterView cluster;
    private final PeerHealth health;
    private final Leadership leadership;
    private final Consensus consensus;
    private final TaskScheduler timer;
    private @Nullable Settled settled;
    private boolean busy;

    /** The removed member that has last been told to send its clients away. */
    private volatile long departedId;

    Reconfiguration(
            ClusterView cluster,
            PeerHealth health,
            Leadership leadership,
            Consensus consensus,
            TaskScheduler timer) {
        this.cluster = cluster;
        this.health = health;
        this.leadership = leadership;
        this.consensus = consensus;
        this.timer = timer;
    }

    void tick() {
        if (busy || !leadership.isSelf()) {
            return;
        }
        Settled now = new Settled(leadership.leader().term(), cluster.members());
        if (now.equals(settled)) {
            return;
        }
        // Forgotten at once: the list may return to this before the configuration has followed it.
        settled = null;
        busy = true;
        consensus
                .configuration()
                .thenCompose(configuration -> proceed(now, configuration))
                .whenComplete((agree, failure) -> timer.execute(() -> ended(now, agree)))
                .whenComplete(Background::reportError);
    }

    private void ended(Settled compared, @Nullable Boolean agree) {
        busy = false;
        if (Boolean.TRUE.equals(agree)) {
            settled = compared;
        }
    }

    /** Takes a step; completes with whether list and configuration agree already. */
    private CompletionStage<Boolean> proceed(Settled now, GroupConfiguration configuration) {
        Optional<Step> step =
                ReconfigurationPlan.next(
                        now.members(),
                        configuration,
                        caughtUp(now.members()),
                        health.successors(),
                        cluster.self());
        if (step.isPresent()) {
            return take(step.get()).thenApply(done -> false);
        }
        return CompletableFuture.completedStage(agrees(now.members(), configuration));
    }

    public static boolean agrees(List<Member> members, GroupConfiguration configuration) {
        Set<Long> voters = new HashSet<>();
        Set<Long> learners = new HashSet<>();
        members.forEach(m -> (m.getIsLearner() ? learners : voters).add(m.getID()));
        return configuration.equals(new GroupConfiguration(voters, learners));
    }

    private Set<Long> caughtUp(List<Member> members) {
        long enough = consensus.status().committedIndex() - BEHIND_ENTRIES_MAX;
        Set<Long> caughtUp = new HashSet<>();
        for (Member member : members) {
            long id = member.getID();
            if (health.isActive(id) && !health.diskStalls(id) && health.storedIndex(id) >= enough) {
                caughtUp.add(id);
            }
        }
        return caughtUp;
    }

    /** A promotion is two changes, because a voter cannot be added while it is a learner. */
    private CompletionStage<Void> take(Step step) {
        long id = step.memberId();
        if (cluster.member(id).isEmpty() && id != departedId) {
            // Its calls can finish only while it gets the log. The next comparison removes it.
            departedId = id;
            return new PeerRequestSender(consensus).departure(id).thenAccept(left -> {});
        }
        return switch (step.action()) {
            case ADD_LEARNER -> change(GroupChange.Kind.ADD_LEARNER, id);
            case REMOVE_LEARNER -> change(GroupChange.Kind.REMOVE_LEARNER, id);
            case PROMOTE ->
                    change(GroupChange.Kind.REMOVE_LEARNER, id)
                            .thenCompose(done -> change(GroupChange.Kind.ADD_VOTER, id));
            case REMOVE_VOTER -> change(GroupChange.Kind.REMOVE_VOTER, id);
            case HAND_OVER -> consensus.transferLeadership(id);
        };
    }

    private CompletionStage<Void> change(GroupChange.Kind kind, long id) {
        return consensus.change(new GroupChange(kind, id));
    }
}
