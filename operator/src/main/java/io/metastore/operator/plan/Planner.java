package io.metastore.operator.plan;

import io.metastore.operator.plan.Decision.Settled;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Chooses the next step. The first rule that returns a decision wins, so later rules can rely on
 * earlier ones. For example, a pod is only restarted for an update when there is a quorum, the
 * member list is as desired and all members are healthy.
 */
public final class Planner {
    /** A member counts as caught up if it is at most this many entries behind the leader. */
    public static final long LAG_ENTRIES_MAX = 1_000;

    /** The largest supported cluster. */
    public static final int REPLICAS_MAX = 7;

    private static final List<Function<ObservedState, Optional<Decision>>> RULES =
            List.of(
                    Start::paused,
                    Start::hinderedRestore,
                    Start::create,
                    Losses::otherLineage,
                    Recovery::force,
                    Start::template,
                    Repair::brokenPod,
                    Recovery::prepare,
                    Start::quorum,
                    MetadataSync::learnersVolume,
                    MetadataSync::joinList,
                    MetadataSync::volumeMark,
                    MetadataSync::missingPods,
                    Claims::strayMember,
                    Losses::emptiedVolume,
                    Repair::lostVolume,
                    Repair::alarm,
                    Losses::memberOnDeadNode,
                    Losses::podOnDeadNode,
                    Losses::needlessTrial,
                    Roll::troubledPod,
                    Shrink::surplusMember,
                    Shrink::surplusPod,
                    Shrink::surplusVolume,
                    Grow::learner,
                    Losses::trial,
                    Repair::memberDown,
                    Grow::vacancy,
                    Repair::memberTroubled,
                    Roll::outdatedPod,
                    Upgrade::finish,
                    // The last step, because a storage class that refuses to expand must not
                    // block others.
                    Grow::volumeSize,
                    Repair::refusal,
                    Repair::noEndpoints,
                    Upgrade::heldImage);

    private Planner() {}

    public static Decision next(ObservedState state) {
        return RULES.stream()
                .flatMap(rule -> rule.apply(state).stream())
                .findFirst()
                .orElseGet(
                        () ->
                                new Settled(
                                        "all %d members are healthy"
                                                .formatted(state.voters().size())));
    }

    /**
     * The step to take while a decision waits: a member whose disk is full may come back only with
     * a larger volume. It does not replace the decision, which reports the outage.
     */
    public static Optional<Decision> beside(Decision decision, ObservedState state) {
        boolean waits = !(decision instanceof Decision.Act) && !state.desired().paused();
        return waits ? Grow.volumeSize(state) : Optional.empty();
    }

    /**
     * The step that gives future claims the desired size. It is taken in addition to the decision,
     * because Kubernetes may refuse either this or the expansion of a volume for ever.
     */
    public static Optional<Decision> forNewClaims(Decision decision, ObservedState state) {
        boolean busy =
                decision instanceof Decision.Act act && !(act.step() instanceof Step.GrowVolume);
        return busy || state.desired().paused() || state.recovery().isPresent()
                ? Optional.empty()
                : Grow.newClaimSize(state);
    }
}
