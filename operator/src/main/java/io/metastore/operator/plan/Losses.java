package io.metastore.operator.plan;

import io.metastore.operator.plan.Decision.Act;
import java.util.Optional;

/**
 * Rules for disks and nodes that are lost while their claims remain. Silence is never enough for
 * them: the member, its node or the user must have said so.
 */
final class Losses {
    private Losses() {}

    /** A member's last words go with its pod, so the claim has to remember them. */
    static Optional<Decision> otherHistory(ObservedState state) {
        return state.volumes().stream()
                .filter(volume -> !volume.terminating() && !volume.younger())
                .flatMap(volume -> historyMark(state, volume).stream())
                .findFirst();
    }

    private static Optional<Decision> historyMark(ObservedState state, Volume volume) {
        boolean serves = state.member(volume.ordinal()).filter(state::knowsLeader).isPresent();
        boolean emptied =
                state.pod(volume.ordinal())
                        .filter(pod -> pod.trouble().withoutData().isPresent())
                        .isPresent();
        boolean other = state.hasOtherHistory(volume.ordinal()) && !serves && !emptied;
        if (other == volume.otherHistory()) {
            return Optional.empty();
        }
        String text =
                other
                        ? "record that volume %d has data of another history, which only you can delete"
                        : "record that volume %d no longer has data of another history";
        return Optional.of(
                new Act(new Step.MarkHistory(volume, other), text.formatted(volume.ordinal())));
    }

    /** Without its mark, the volume counts as a new one. Nothing on it is deleted. */
    static Optional<Decision> emptiedVolume(ObservedState state) {
        String text = "record that volume %d has lost the data of its member";
        return state.volumes().stream()
                .filter(volume -> !volume.terminating() && isEmptied(state, volume))
                .findFirst()
                .map(
                        volume ->
                                new Act(
                                        new Step.UnmarkVolume(volume),
                                        text.formatted(volume.ordinal())));
    }

    private static boolean isEmptied(ObservedState state, Volume volume) {
        return volume.memberId().isPresent()
                && state.pod(volume.ordinal())
                        .filter(pod -> pod.failed() && pod.isDown())
                        .filter(pod -> pod.trouble().withoutData().equals(volume.memberId()))
                        .isPresent();
    }

    /** The member is removed before its pod and its claim, so the node may return at any time. */
    static Optional<Decision> memberOnDeadNode(ObservedState state) {
        return state.memberList().stream()
                .filter(member -> isGivenUp(state, member))
                .filter(member -> Quorum.survivesRemoval(state, member))
                .findFirst()
                .map(
                        member ->
                                new Act(
                                        new Step.RemoveMember(member),
                                        "replace member %x, whose node is down"
                                                .formatted(member.id())));
    }

    private static boolean isGivenUp(ObservedState state, Member member) {
        return state.pod(member.ordinal())
                .filter(pod -> pod.has(Trouble.Kind.NodeLost) || holdsUpClaim(state, pod))
                .isPresent();
    }

    static Optional<Decision> podOnDeadNode(ObservedState state) {
        String text = "give up pod %d, whose member was removed and whose node is down";
        return state.pods().stream()
                .filter(pod -> holdsUpClaim(state, pod) && state.member(pod.ordinal()).isEmpty())
                .findFirst()
                .map(pod -> new Act(new Step.AbandonPod(pod), text.formatted(pod.ordinal())));
    }

    /** A deleted claim stays as long as its pod, whose end a dead node never confirms. */
    private static boolean holdsUpClaim(ObservedState state, Pod pod) {
        return pod.isOnDeadNode()
                && state.volume(pod.ordinal()).filter(Volume::terminating).isPresent();
    }
}
