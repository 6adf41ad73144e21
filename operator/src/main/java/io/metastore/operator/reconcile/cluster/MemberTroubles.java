package io.metastore.operator.reconcile.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.metastore.operator.plan.Trouble;
import io.metastore.operator.plan.Trouble.Kind;
import io.metastore.operator.reconcile.JobTroubles;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Finds out why the member in a pod does not serve. Any thread. */
record MemberTroubles(JobTroubles pods, Nodes nodes, Clock clock) {
    /** For so long, a new pod that has not failed counts as restarting. */
    private static final Duration START_MAX = Duration.ofMinutes(5);

    Trouble of(Pod pod) {
        Optional<Instant> down = nodes.downSince(pod);
        if (down.isPresent()) {
            return ofNode(pod, down.get());
        }
        String deadline = pod.getMetadata().getDeletionTimestamp();
        if (deadline != null) {
            return hasPassed(Instant.parse(deadline))
                    ? new Trouble(
                            Kind.Other,
                            "node %s does not confirm its end. If the node is off, run %s"
                                    .formatted(pod.getSpec().getNodeName(), forcedDeletion(pod)))
                    : new Trouble(Kind.Restarting, "");
        }
        Optional<String> cause = pods.of(pod).or(() -> exit(pod));
        if (cause.isPresent()) {
            return new Trouble(Kind.Other, cause.get());
        }
        Instant created = Instant.parse(pod.getMetadata().getCreationTimestamp());
        return hasPassed(created.plus(START_MAX))
                ? Trouble.UNKNOWN
                : new Trouble(Kind.Restarting, "");
    }

    private Trouble ofNode(Pod pod, Instant since) {
        String text =
                "node %s is not ready (since %s). If it stays off, delete the pod's claim and run %s";
        return new Trouble(
                Kind.NodeDown,
                text.formatted(pod.getSpec().getNodeName(), since, forcedDeletion(pod)));
    }

    private static String forcedDeletion(Pod pod) {
        return "kubectl delete pod --force " + pod.getMetadata().getName();
    }

    private static Optional<String> exit(Pod pod) {
        String text = "it has ended with code %d; see kubectl logs --previous %s";
        return JobTroubles.lastEnd(pod)
                .map(end -> text.formatted(end.getExitCode(), pod.getMetadata().getName()));
    }

    private boolean hasPassed(Instant time) {
        return clock.instant().isAfter(time);
    }
}
