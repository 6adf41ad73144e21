package io.metastore.operator.reconcile.cluster;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.metastore.operator.manifest.JoinLists;
import io.metastore.operator.manifest.Names;
import io.metastore.operator.member.MemberEntry;
import io.metastore.operator.member.MemberReport;
import io.metastore.operator.member.MemberResponse;
import io.metastore.operator.plan.Answer;
import io.metastore.operator.plan.JoinList;
import io.metastore.operator.plan.Member;
import io.metastore.operator.plan.Planner;
import io.metastore.operator.plan.Pod;
import io.metastore.operator.plan.Trouble;
import io.metastore.operator.plan.Volume;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Converts Kubernetes objects and member reports to the types of the planner. */
public final class Observations {
    /** Number of restarts after which a pod counts as crashing. */
    private static final int FAILURES_MIN = 2;

    private static final String RESTARTED_AT = "kubectl.kubernetes.io/restartedAt";

    /** In this time, clients return to a ready member, and it compiles most of what they need. */
    private static final Duration WARM_UP = Duration.ofSeconds(20);

    private Observations() {}

    static JoinList joinList(ConfigMap map) {
        Map<String, String> data = map.getData() == null ? Map.of() : map.getData();
        return new JoinList(
                "existing".equals(data.get(JoinLists.STATE)),
                Arrays.stream(data.getOrDefault(JoinLists.MEMBERS, "").split(",", -1))
                        .filter(member -> member.contains("="))
                        .map(member -> member.substring(member.indexOf('=') + 1))
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    static Pod pod(
            int ordinal,
            io.fabric8.kubernetes.api.model.Pod pod,
            Optional<ConfigMap> joinList,
            Optional<MemberResponse> response,
            Instant now) {
        Instant written =
                joinList.map(map -> map.getData().get(JoinLists.WRITTEN))
                        .map(Instant::parse)
                        .orElse(Instant.MIN);
        return new Pod(
                ordinal,
                pod.getMetadata().getUid(),
                template(pod.getMetadata()),
                isReady(pod),
                pod.getMetadata().getDeletionTimestamp() != null,
                created(pod).isBefore(written),
                hasFailed(pod),
                response.filter(MemberResponse::recovering).isPresent(),
                isWarming(pod, now),
                response.flatMap(MemberResponse::report).map(Observations::answer),
                Trouble.UNKNOWN);
    }

    /** The time is that of the node, whose clock may be far ahead. */
    private static boolean isWarming(io.fabric8.kubernetes.api.model.Pod pod, Instant now) {
        return pod.getStatus().getConditions().stream()
                .filter(
                        c ->
                                c.getType().equals("Ready")
                                        && c.getStatus().equals("True")
                                        && c.getLastTransitionTime() != null)
                .map(c -> Duration.between(Instant.parse(c.getLastTransitionTime()), now))
                .anyMatch(age -> age.abs().compareTo(WARM_UP) < 0);
    }

    private static Answer answer(MemberReport report) {
        return new Answer(
                report.memberId(),
                report.leaderId(),
                report.appliedIndex(),
                report.duties().corrupt(),
                report.refusal(),
                report.usage(),
                report.troubles());
    }

    /** The digest in a pod or in a template for pods. */
    public static String template(ObjectMeta metadata) {
        Map<String, String> annotations = metadata.getAnnotations();
        return annotations == null ? "" : annotations.getOrDefault(Names.TEMPLATE_ANNOTATION, "");
    }

    /** A single crash can be an accident, and a member with data then continues. */
    private static boolean hasFailed(io.fabric8.kubernetes.api.model.Pod pod) {
        return pod.getStatus().getContainerStatuses().stream()
                .filter(container -> container.getRestartCount() >= FAILURES_MIN)
                .anyMatch(
                        container ->
                                container.getState() != null
                                        && container.getState().getRunning() == null);
    }

    static boolean isReady(io.fabric8.kubernetes.api.model.Pod pod) {
        return pod.getStatus().getConditions().stream()
                .anyMatch(c -> c.getType().equals("Ready") && c.getStatus().equals("True"));
    }

    /**
     * @param pod the pod with this ordinal, read before the claim
     */
    static Volume volume(
            int ordinal,
            PersistentVolumeClaim claim,
            long bytesWanted,
            Optional<io.fabric8.kubernetes.api.model.Pod> pod) {
        Map<String, String> annotations = claim.getMetadata().getAnnotations();
        String mark = annotations == null ? null : annotations.get(Names.MEMBER_ANNOTATION);
        Quantity asked = claim.getSpec().getResources().getRequests().get("storage");
        // A request that is too large can be lowered, as long as it stays above the volume's size.
        boolean small =
                Quantity.getAmountInBytes(asked).longValue() != bytesWanted
                        && Quantity.getAmountInBytes(Sizes.granted(claim)).longValue()
                                < bytesWanted;
        // Kubernetes expands a claim only when it has a volume.
        boolean unbound =
                claim.getStatus() != null && "Pending".equals(claim.getStatus().getPhase());
        return new Volume(
                ordinal,
                claim.getMetadata().getUid(),
                mark == null
                        ? OptionalLong.empty()
                        : OptionalLong.of(Long.parseUnsignedLong(mark, 16)),
                claim.getMetadata().getDeletionTimestamp() != null,
                !unbound && small,
                pod.filter(p -> created(p).isBefore(created(claim))).isPresent(),
                hasOtherLineage(claim));
    }

    static boolean hasOtherLineage(PersistentVolumeClaim claim) {
        Map<String, String> annotations = claim.getMetadata().getAnnotations();
        return annotations != null && annotations.containsKey(Names.LINEAGE_ANNOTATION);
    }

    /**
     * Whether {@code kubectl rollout restart} has changed the stateful set since it made the pod.
     */
    static boolean awaitsRestart(ObjectMeta pod, StatefulSet set) {
        String asked = set.getSpec().getTemplate().getMetadata().getAnnotations().get(RESTARTED_AT);
        return asked != null && !asked.equals(pod.getAnnotations().get(RESTARTED_AT));
    }

    static Instant created(HasMetadata resource) {
        return Instant.parse(resource.getMetadata().getCreationTimestamp());
    }

    static Member member(MemberEntry entry, Names names) {
        int ordinal =
                IntStream.range(0, Planner.REPLICAS_MAX)
                        .filter(
                                o ->
                                        entry.peerUrls().stream()
                                                .anyMatch(url -> names.isPeerUrl(o, url)))
                        .findFirst()
                        .orElse(Member.FOREIGN);
        return new Member(
                entry.id(),
                ordinal,
                String.join(",", entry.peerUrls()),
                entry.learner(),
                !entry.name().isEmpty());
    }

    /** The ordinal at the end of a name with this prefix; empty for other names. */
    static OptionalInt ordinal(String name, String prefix) {
        String rest = name.startsWith(prefix + "-") ? name.substring(prefix.length() + 1) : "";
        return rest.matches("[0-9]{1,4}")
                ? OptionalInt.of(Integer.parseInt(rest))
                : OptionalInt.empty();
    }
}
