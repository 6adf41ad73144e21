package io.metastore.operator.plan;

import io.metastore.operator.plan.Decision.Act;
import io.metastore.operator.plan.Decision.Blocked;
import io.metastore.operator.plan.Decision.Reason;
import io.metastore.operator.plan.Decision.Wait;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Restarts pods with an outdated template one at a time, the leader last. */
final class Roll {
    private Roll() {}

    static Optional<Decision> outdatedPod(ObservedState state) {
        List<Member> outdated =
                state.memberList().stream()
                        .filter(
                                member ->
                                        state.pod(member.ordinal())
                                                .filter(pod -> !state.hasCurrentTemplate(pod))
                                                .isPresent())
                        .toList();
        if (outdated.isEmpty()) {
            return Optional.empty();
        }
        if (!state.desired().rolls()) {
            return Optional.of(
                    new Blocked(
                            Reason.UpdatePending,
                            "%d pods have an outdated template; delete them one at a time"
                                    .formatted(outdated.size())));
        }
        Member next =
                outdated.stream()
                        .min(
                                Comparator.comparing(state::isLeader)
                                        .thenComparing(Member::ordinal, Comparator.reverseOrder()))
                        .orElseThrow();
        return harm(state, next).or(() -> Optional.of(restart(state, next)));
    }

    /** An alarm alone stops nothing, because the update may bring the memory that ends it. */
    private static Optional<Decision> harm(ObservedState state, Member next) {
        Usage before = state.answer(next).map(Answer::usage).orElse(Usage.UNKNOWN);
        String text =
                "the update has stopped, because it leaves pod %d no room for the data; raise the memory limit or spec.quota";
        return state.pods().stream()
                .filter(state::hasCurrentTemplate)
                .filter(
                        pod ->
                                pod.answer()
                                        .filter(now -> now.usage().isWorseThan(before))
                                        .isPresent())
                .findFirst()
                .map(pod -> new Blocked(Reason.UpdateHarms, text.formatted(pod.ordinal())));
    }

    private static Decision restart(ObservedState state, Member member) {
        Optional<Member> behind =
                state.voters().stream()
                        .filter(voter -> voter.ordinal() != Member.FOREIGN)
                        .filter(voter -> !state.isInStep(voter))
                        .findFirst();
        if (behind.isPresent()) {
            return new Wait(
                    Reason.CatchingUp,
                    "member %x is catching up after a restart".formatted(behind.get().id()));
        }
        Optional<Pod> cold =
                state.pods().stream()
                        .filter(state::hasCurrentTemplate)
                        .filter(Pod::warming)
                        .findFirst();
        if (cold.isPresent()) {
            return new Wait(
                    Reason.CatchingUp,
                    "pod %d is warming up after a restart".formatted(cold.get().ordinal()));
        }
        boolean alone = state.voters().size() == 1;
        if (!alone && !Quorum.survivesAbsence(state, member)) {
            return new Wait(
                    Reason.QuorumAtRisk,
                    "restarting member %x would leave no majority".formatted(member.id()));
        }
        Optional<Member> heir =
                state.voters().stream()
                        .filter(voter -> !voter.equals(member) && voter.ordinal() != Member.FOREIGN)
                        .max(Comparator.comparingInt(Member::ordinal));
        if (state.isLeader(member) && heir.isPresent() && !state.desired().placesLeader()) {
            return new Act(
                    new Step.MoveLeader(member, heir.get()),
                    "move the leadership from member %x, which will restart, to %x"
                            .formatted(member.id(), heir.get().id()));
        }
        return new Act(
                new Step.RestartPod(state.pod(member.ordinal()).orElseThrow()),
                "restart pod %d with the new template".formatted(member.ordinal()));
    }
}
