package io.metastore.operator.reconcile.cluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.metastore.operator.api.ClusterSpec;
import io.metastore.operator.plan.Trouble;
import io.metastore.operator.plan.Trouble.Kind;
import io.metastore.operator.reconcile.JobTroubles;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds out why the member in a pod does not serve. Any thread. */
record MemberTroubles(JobTroubles pods, Nodes nodes, Clock clock) {
    /** For so long, a new pod that has not failed counts as restarting. */
    private static final Duration START_MAX = Duration.ofMinutes(5);

    private static final Pattern WITHOUT_DATA =
            Pattern.compile(
                    "member ([0-9a-f]{1,16}) has already been bootstrapped; its data is missing here");

    /** Each message about another history ends with this page. */
    private static final String OTHER_HISTORY = "histories.md";

    Trouble of(Pod pod, ClusterSpec spec) {
        Optional<Instant> down = nodes.downSince(pod);
        if (down.isPresent()) {
            return ofNode(pod, down.get(), spec);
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
            return ofFailure(pod, cause.get());
        }
        Instant created = Instant.parse(pod.getMetadata().getCreationTimestamp());
        return hasPassed(created.plus(START_MAX))
                ? Trouble.UNKNOWN
                : new Trouble(Kind.Restarting, "");
    }

    private static Trouble ofFailure(Pod pod, String cause) {
        if (hasOtherHistory(pod)) {
            return new Trouble(Kind.OtherHistory, cause);
        }
        Matcher empty = WITHOUT_DATA.matcher(JobTroubles.lastOutput(pod));
        return empty.find()
                ? new Trouble(
                        Kind.Other,
                        "its data is missing on its volume",
                        OptionalLong.of(Long.parseUnsignedLong(empty.group(1), 16)))
                : new Trouble(Kind.Other, cause);
    }

    private static boolean hasOtherHistory(Pod pod) {
        return JobTroubles.lastOutput(pod).contains(OTHER_HISTORY);
    }

    private Trouble ofNode(Pod pod, Instant since, ClusterSpec spec) {
        Optional<Instant> due =
                hasOtherHistory(pod) ? Optional.empty() : spec.nodeDownMax().map(since::plus);
        String remedy =
                due.map(time -> "If the others have a majority, its member is replaced at " + time)
                        .orElse("If it stays down, delete the pod and its claim");
        return new Trouble(
                due.filter(this::hasPassed).isPresent() ? Kind.NodeLost : Kind.NodeDown,
                "node %s is not ready (since %s). %s"
                        .formatted(pod.getSpec().getNodeName(), since, remedy));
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
