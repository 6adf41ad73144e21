package io.metastore.node.membership;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.raft.GroupConfiguration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the next step that brings the Raft configuration closer to the member list. Each step
 * follows from the two alone, so a new leader continues where the last one stopped. Pure.
 *
 * <p>Every member begins as a learner. It becomes a voter only when it has caught up and published
 * its name, so that a voter that lost its data is never taken for a new one. Removed members go
 * first; a removed leader goes last, and the last voter stays.
 */
final class ReconfigurationPlan {
    /** A change for one member. */
    enum Action {
        ADD_LEARNER,
        REMOVE_LEARNER,
        PROMOTE,
        REMOVE_VOTER,
        /** Another voter has to lead before this one can go. */
        HAND_OVER
    }

    record Step(Action action, long memberId) {}

    private ReconfigurationPlan() {}

    /**
     * The next step; empty if list and configuration agree or nothing can be done now.
     *
     * @param members the member list, as the leader has applied it
     * @param group the committed Raft configuration
     * @param caughtUp members that respond and have nearly the whole log
     * @param successors members of the list that may take over from the leader, the best one first
     * @param self the leader
     */
    static Optional<Step> next(
            List<Member> members,
            GroupConfiguration group,
            Set<Long> caughtUp,
            List<Long> successors,
            long self) {
        Map<Long, Member> wanted = new TreeMap<>();
        members.forEach(member -> wanted.put(member.getID(), member));
        List<Step> steps = new ArrayList<>();
        sorted(group.learners()).stream()
                .filter(id -> !wanted.containsKey(id))
                .forEach(id -> steps.add(new Step(Action.REMOVE_LEARNER, id)));
        if (!keepsVoters(wanted.keySet(), group)) {
            // No voter may go before the additions have brought a new one.
            addAdditions(wanted, group, caughtUp, steps);
            return steps.stream().findFirst();
        }
        sorted(group.voters()).stream()
                .filter(id -> !wanted.containsKey(id) && id != self)
                .forEach(id -> steps.add(new Step(Action.REMOVE_VOTER, id)));
        addAdditions(wanted, group, caughtUp, steps);
        if (group.voters().contains(self) && !wanted.containsKey(self)) {
            successors.stream()
                    .filter(group.voters()::contains)
                    .findFirst()
                    .ifPresent(id -> steps.add(new Step(Action.HAND_OVER, id)));
        }
        return steps.stream().findFirst();
    }

    private static void addAdditions(
            Map<Long, Member> wanted,
            GroupConfiguration group,
            Set<Long> caughtUp,
            List<Step> steps) {
        wanted.keySet().stream()
                .filter(id -> !group.voters().contains(id) && !group.learners().contains(id))
                .forEach(id -> steps.add(new Step(Action.ADD_LEARNER, id)));
        wanted.values().stream()
                .filter(member -> !member.getIsLearner() && StartedMembers.hasStarted(member))
                .map(Member::getID)
                .filter(id -> group.learners().contains(id) && caughtUp.contains(id))
                .forEach(id -> steps.add(new Step(Action.PROMOTE, id)));
    }

    /** Whether a voter remains after all removals. */
    private static boolean keepsVoters(Set<Long> wanted, GroupConfiguration group) {
        return group.voters().stream().anyMatch(wanted::contains);
    }

    private static List<Long> sorted(Set<Long> ids) {
        return ids.stream().sorted(Long::compareUnsigned).toList();
    }
}
