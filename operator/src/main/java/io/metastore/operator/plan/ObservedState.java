package io.metastore.operator.plan;

import io.metastore.api.MemberTrouble;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The state of a cluster at one point in time, and its desired state.
 *
 * @param restore only relevant until the cluster exists
 * @param recovery empty unless the user has asked for one that has not ended
 * @param fleet empty if there is no stateful set
 * @param joinList empty if it does not exist
 * @param members the linearizable member list; empty if there is no quorum
 * @param peerUrl the peer URL of the pod with a given ordinal
 */
public record ObservedState(
        DesiredState desired,
        Restore restore,
        Upgrade upgrade,
        Optional<Recovery> recovery,
        Trial trial,
        Optional<Fleet> fleet,
        Optional<JoinList> joinList,
        List<Pod> pods,
        List<Volume> volumes,
        Optional<List<Member>> members,
        IntFunction<String> peerUrl) {

    public ObservedState {
        pods = pods.stream().sorted(Comparator.comparingInt(Pod::ordinal)).toList();
        volumes = volumes.stream().sorted(Comparator.comparingInt(Volume::ordinal)).toList();
        members =
                members.map(
                        all ->
                                all.stream()
                                        .sorted(Comparator.comparingInt(Member::ordinal))
                                        .toList());
    }

    /** The number of pods needed to give every member its pod. */
    int podsOfMembers() {
        return memberList().stream().mapToInt(Member::ordinal).max().orElse(0) + 1;
    }

    int replicas() {
        return fleet.map(Fleet::replicas).orElse(0);
    }

    Optional<Pod> pod(int ordinal) {
        return pods.stream().filter(pod -> pod.ordinal() == ordinal).findFirst();
    }

    Optional<Volume> volume(int ordinal) {
        return volumes.stream().filter(volume -> volume.ordinal() == ordinal).findFirst();
    }

    public List<Member> memberList() {
        return members.orElse(List.of());
    }

    Optional<Member> member(int ordinal) {
        return memberList().stream().filter(member -> member.ordinal() == ordinal).findFirst();
    }

    List<Member> voters() {
        return memberList().stream().filter(Member::isVoter).toList();
    }

    /** The status that the member reports. */
    Optional<Answer> answer(Member member) {
        return pod(member.ordinal())
                .flatMap(Pod::answer)
                .filter(answer -> answer.memberId() == member.id());
    }

    /** Whether the member could make a write durable now, by its own account. */
    public boolean isHealthy(Member member) {
        return knowsLeader(member) && ownTroubles(member).isEmpty();
    }

    List<MemberTrouble> ownTroubles(Member member) {
        return answer(member).map(Answer::troubles).orElse(List.of());
    }

    /** Whether the member responds and knows a leader. */
    public boolean knowsLeader(Member member) {
        return answer(member).filter(answer -> answer.leaderId() != 0).isPresent();
    }

    /** The IDs that the alarm CORRUPT names according to the leader, or 0 if it names none. */
    public Set<Long> corrupt() {
        return leader().flatMap(this::answer).map(Answer::corrupt).orElse(Set.of());
    }

    /** The member that reports itself as leader. */
    Optional<Member> leader() {
        return voters().stream()
                .filter(
                        member ->
                                answer(member)
                                        .filter(answer -> answer.leaderId() == member.id())
                                        .isPresent())
                .findFirst();
    }

    /** Whether the member is the leader. */
    public boolean isLeader(Member member) {
        return leader().filter(member::equals).isPresent();
    }

    /** Whether the member has caught up with the leader. */
    boolean isInStep(Member member) {
        Optional<Long> own = answer(member).map(Answer::appliedIndex);
        Optional<Long> first = leader().flatMap(this::answer).map(Answer::appliedIndex);
        return own.isPresent()
                && first.isPresent()
                && first.get() - own.get() <= Planner.LAG_ENTRIES_MAX;
    }

    SortedSet<String> urlsBelow(int replicas) {
        return IntStream.range(0, replicas)
                .mapToObj(peerUrl)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    boolean hasCurrentTemplate(Pod pod) {
        return pod.template().equals(desired.template());
    }

    /** Whether the pod is being replaced by the next one, and nothing has failed so far. */
    boolean isRestarting(int ordinal) {
        return trouble(ordinal).kind() == Trouble.Kind.Restarting;
    }

    /** The trouble of a pod, which need not exist. */
    Trouble trouble(int ordinal) {
        return pod(ordinal)
                .map(
                        pod ->
                                pod.isOnDeadNode()
                                        ? pod.trouble().and(Claims.adviceForDeadNode(this, ordinal))
                                        : pod.trouble())
                .or(() -> fleet.map(Fleet::missingPod))
                .orElse(Trouble.RESTARTING);
    }

    /** The state to plan with while the desired template cannot be applied. */
    public ObservedState keepingTemplate() {
        String present = fleet.map(Fleet::template).orElse(desired.template());
        return new ObservedState(
                desired.withTemplate(present),
                restore,
                upgrade,
                recovery,
                trial,
                fleet.map(set -> new Fleet(set.replicas(), present, set.missingPod(), false)),
                joinList,
                pods,
                volumes,
                members,
                peerUrl);
    }

    boolean hasOtherLineage(int ordinal) {
        return pod(ordinal).filter(pod -> pod.has(Trouble.Kind.OtherLineage)).isPresent()
                || volume(ordinal).filter(Volume::otherLineage).isPresent();
    }

    /**
     * Whether the member in a pod has no fault of its own, while the cluster lacks a healthy
     * majority or does not know whose data is right. It is then one of the last that the cluster
     * has.
     */
    public boolean waitsForOthers(int ordinal) {
        boolean sound = pod(ordinal).filter(Pod::isSound).isPresent();
        long healthy = voters().stream().filter(this::isHealthy).count();
        return sound && (healthy < Quorum.majority(voters().size()) || !corrupt().isEmpty());
    }

    /** Whether no member responds to the operator, although a majority of the pods is ready. */
    public boolean cannotAsk() {
        long ready = pods.stream().filter(Pod::servesUnseen).count();
        return members.isEmpty()
                && pods.stream().noneMatch(pod -> pod.answer().isPresent() || pod.recovering())
                && ready >= Quorum.majority(replicas());
    }
}
