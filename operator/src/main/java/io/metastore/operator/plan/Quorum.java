package io.metastore.operator.plan;

import java.util.List;
import java.util.function.Predicate;

/** Calculates quorums. */
final class Quorum {
    private Quorum() {}

    static int majority(int voters) {
        return voters / 2 + 1;
    }

    /** Whether a majority remains while this member is unavailable. */
    static boolean survivesAbsence(ObservedState state, Member away) {
        return survivesAbsence(state, away, state::isHealthy);
    }

    static boolean survivesAbsence(ObservedState state, Member away, Predicate<Member> counts) {
        List<Member> voters = state.voters();
        long left =
                voters.stream()
                        .filter(member -> !member.equals(away) && counts.test(member))
                        .count();
        return away.learner() || left >= majority(voters.size());
    }

    /** Whether a majority of the remaining members is healthy if this member is removed. */
    static boolean survivesRemoval(ObservedState state, Member removed) {
        List<Member> rest =
                state.voters().stream().filter(member -> !member.equals(removed)).toList();
        long healthy = rest.stream().filter(state::isHealthy).count();
        return removed.learner() || (!rest.isEmpty() && healthy >= majority(rest.size()));
    }
}
