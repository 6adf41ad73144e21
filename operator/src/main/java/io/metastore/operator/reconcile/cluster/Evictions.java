package io.metastore.operator.reconcile.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.metastore.operator.manifest.Names;
import io.metastore.operator.plan.ObservedState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Chooses the pods that leave the disruption budget.
 *
 * <p>While one member is away for a drain, a stalled disk makes both others unready. So the budget
 * also protects pods that are not ready. Kubernetes has no time limit for that, and two members
 * that keep crashing would block their drains for ever. A label takes such a pod out of the budget.
 * It goes with the pod, so the next one is protected again, also while no operator runs.
 */
final class Evictions {
    /** Longer than a stall, an election or a usual start takes. */
    private static final Duration UNREADY_MAX = Duration.ofMinutes(10);

    private Evictions() {}

    /** A pod that has to get {@link Names#EVICTABLE_LABEL}, or to lose it. */
    record Change(Pod pod, boolean evictable) {}

    /** The pods of a paused cluster are still protected again, but none is given up. */
    static List<Change> due(ObservedState state, Map<Integer, Pod> pods, Instant now) {
        return pods.entrySet().stream()
                .map(
                        pod ->
                                new Change(
                                        pod.getValue(),
                                        isStuck(pod.getValue(), now)
                                                && !state.waitsForOthers(pod.getKey())))
                .filter(change -> change.evictable() != isEvictable(change.pod()))
                .filter(change -> !change.evictable() || !state.desired().paused())
                .toList();
    }

    private static boolean isEvictable(Pod pod) {
        return pod.getMetadata().getLabels().containsKey(Names.EVICTABLE_LABEL);
    }

    private static boolean isStuck(Pod pod, Instant now) {
        return pod.getStatus().getConditions().stream()
                .filter(c -> c.getType().equals("Ready") && !c.getStatus().equals("True"))
                .map(PodCondition::getLastTransitionTime)
                .anyMatch(
                        since ->
                                since != null
                                        && now.isAfter(Instant.parse(since).plus(UNREADY_MAX)));
    }
}
