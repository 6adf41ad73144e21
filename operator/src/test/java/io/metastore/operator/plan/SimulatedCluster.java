package io.metastore.operator.plan;

import io.metastore.api.MemberTrouble;
import io.metastore.api.TroubleCause;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A small model of Kubernetes and of members: a stateful set that makes pods and claims, pods that
 * start or do not, and a list of members that changes by majority. Members follow the rules of the
 * real ones: who has served once does not start again without its data, nor after it was removed.
 */
final class SimulatedCluster {
    static final String BROKEN = "broken";

    /** A template whose members work, but whose pods never become ready. */
    static final String UNREADY = "unready";

    /** Rounds between the start of a member, which others see, and its first answer. */
    private static final int SILENT_ROUNDS = 2;

    DesiredState desired = new DesiredState(3, "t1", false, true, true);
    Optional<Fleet> fleet = Optional.empty();
    Optional<JoinList> joinList = Optional.empty();
    final Map<Integer, SimulatedPod> pods = new TreeMap<>();
    final Map<Integer, SimulatedVolume> volumes = new TreeMap<>();
    final List<SimulatedMember> members = new ArrayList<>();
    long leader;
    Trouble.Kind deadNodes = Trouble.Kind.NodeLost;
    Trial trial = Trial.ABSENT;
    boolean spareNode = true;
    boolean operatorCutOff;
    boolean otherClaimSize;
    int warmUpRounds;
    private long ids = 100;
    private long lastIndex = 5_000;

    static String url(int ordinal) {
        return "http://pod-" + ordinal + ":2380";
    }

    /** One round of everything that is not the operator. */
    void tick() {
        lastIndex += 10;
        pods.values().removeIf(pod -> pod.terminating && !pod.nodeLost);
        volumes.values().removeIf(v -> v.terminating && !pods.containsKey(v.ordinal));
        fleet.ifPresent(this::keepPods);
        pods.values().forEach(this::run);
        if (trial.hasJob() && spareNode) {
            trial = Trial.PASSED;
        }
        elect();
        if (hasQuorum()) {
            members.stream()
                    .filter(this::isServing)
                    .forEach(
                            m -> {
                                m.started = m.applied > 0;
                                m.applied = Math.min(lastIndex, m.applied + 2_000);
                            });
        }
    }

    private void keepPods(Fleet set) {
        pods.keySet().removeIf(ordinal -> ordinal >= set.replicas());
        for (int ordinal = 0; ordinal < set.replicas(); ordinal++) {
            int place = ordinal;
            SimulatedVolume volume =
                    volumes.computeIfAbsent(place, o -> new SimulatedVolume(o, "v" + ids++));
            if (!volume.terminating && !pods.containsKey(place) && joinList.isPresent()) {
                pods.put(
                        place,
                        new SimulatedPod(place, "p" + ids++, set.template(), joinList.get()));
            }
        }
    }

    /** A pod on a lost node stays, because nobody confirms its end. */
    void deletePod(int ordinal) {
        SimulatedPod pod = pods.get(ordinal);
        if (pod != null && pod.nodeLost) {
            pod.terminating = true;
        } else {
            pods.remove(ordinal);
        }
    }

    /** The kubelet restarts the container of a stopped member, with the join list as it is now. */
    void emptyVolume(SimulatedPod stopped) {
        volumes.get(stopped.ordinal).data = OptionalLong.empty();
        stopped.told = joinList.orElseThrow();
    }

    private void run(SimulatedPod pod) {
        if (pod.nodeLost) {
            return;
        }
        pod.roundsServed += pod.serving ? 1 : 0;
        pod.serving = pod.serving || starts(pod);
        pod.failed = !pod.serving;
    }

    private boolean starts(SimulatedPod pod) {
        SimulatedVolume volume = volumes.get(pod.ordinal);
        if (pod.template.equals(BROKEN)) {
            return false;
        }
        if (volume.data.isPresent()) {
            return members.stream().anyMatch(m -> m.id == volume.data.getAsLong());
        }
        return pod.told.existing() ? joins(pod, volume) : begins(pod, volume);
    }

    private boolean begins(SimulatedPod pod, SimulatedVolume volume) {
        if (!members.isEmpty()) {
            return false;
        }
        SimulatedMember first = new SimulatedMember(ids++, pod.ordinal, false);
        members.add(first);
        volume.data = OptionalLong.of(first.id);
        return true;
    }

    private boolean joins(SimulatedPod pod, SimulatedVolume volume) {
        Optional<SimulatedMember> self =
                members.stream().filter(m -> m.ordinal == pod.ordinal && !m.started).findFirst();
        pod.withoutData =
                members.stream()
                        .filter(m -> m.ordinal == pod.ordinal && m.started)
                        .mapToLong(m -> m.id)
                        .findFirst();
        if (self.isEmpty() || !hasQuorum() || !pod.told.urls().equals(urls())) {
            return false;
        }
        // It tells its name only when it has caught up a little: see tick.
        volume.data = OptionalLong.of(self.get().id);
        return true;
    }

    SortedSet<String> urls() {
        SortedSet<String> urls = new TreeSet<>();
        members.forEach(m -> urls.add(url(m.ordinal)));
        return urls;
    }

    boolean isServing(SimulatedMember member) {
        SimulatedPod pod = pods.get(member.ordinal);
        SimulatedVolume volume = volumes.get(member.ordinal);
        return pod != null
                && pod.serving
                && volume.data.isPresent()
                && volume.data.getAsLong() == member.id;
    }

    boolean stores(SimulatedMember member) {
        return isServing(member) && !pods.get(member.ordinal).stalled;
    }

    boolean hasQuorum() {
        return hasQuorumWithout(Member.FOREIGN);
    }

    boolean hasQuorumWithout(int ordinal) {
        long voters = members.stream().filter(m -> !m.learner).count();
        long storing =
                members.stream()
                        .filter(m -> !m.learner && m.ordinal != ordinal && stores(m))
                        .count();
        return storing >= voters / 2 + 1;
    }

    boolean isReady(SimulatedPod pod) {
        return answer(pod).isPresent() && !pod.stalled && !pod.template.equals(UNREADY);
    }

    boolean isWarm(SimulatedPod pod) {
        return pod.roundsServed >= SILENT_ROUNDS + warmUpRounds;
    }

    void elect() {
        boolean leads = members.stream().anyMatch(m -> m.id == leader && stores(m));
        if (!hasQuorum()) {
            leader = 0;
        } else if (!leads) {
            leader =
                    members.stream()
                            .filter(m -> !m.learner && stores(m))
                            .max(Comparator.comparingLong(m -> m.applied))
                            .orElseThrow()
                            .id;
        }
    }

    /** What the operator sees when it looks. */
    ObservedState observe() {
        elect();
        return new ObservedState(
                desired,
                new Restore(Restore.Stage.NotWanted),
                Scene.NO_UPGRADE,
                Optional.empty(),
                trial,
                fleet.map(
                        set ->
                                new Fleet(
                                        set.replicas(),
                                        set.template(),
                                        set.missingPod(),
                                        otherClaimSize)),
                joinList,
                pods.values().stream().map(this::seen).toList(),
                volumes.values().stream()
                        .map(
                                v ->
                                        new Volume(
                                                v.ordinal,
                                                v.uid,
                                                v.mark,
                                                v.terminating,
                                                false,
                                                false,
                                                false))
                        .toList(),
                hasQuorum() && !operatorCutOff
                        ? Optional.of(members.stream().map(this::seen).toList())
                        : Optional.empty(),
                SimulatedCluster::url);
    }

    private Optional<Answer> answer(SimulatedPod pod) {
        List<MemberTrouble> troubles =
                pod.stalled
                        ? List.of(new MemberTrouble(TroubleCause.DISK, "its disk hangs"))
                        : List.of();
        return members.stream()
                .filter(m -> m.ordinal == pod.ordinal && isServing(m))
                .filter(m -> pod.roundsServed >= SILENT_ROUNDS)
                .map(
                        m ->
                                new Answer(
                                        m.id,
                                        leader,
                                        m.applied,
                                        Set.of(),
                                        Refusal.None,
                                        Usage.UNKNOWN,
                                        troubles))
                .findFirst();
    }

    private Pod seen(SimulatedPod pod) {
        boolean outdated = joinList.filter(pod.told::equals).isEmpty();
        return new Pod(
                pod.ordinal,
                pod.uid,
                pod.template,
                isReady(pod),
                pod.terminating,
                outdated,
                pod.failed,
                false,
                isReady(pod) && !isWarm(pod),
                answer(pod).filter(told -> !operatorCutOff),
                new Trouble(pod.nodeLost ? deadNodes : Trouble.Kind.Other, "", pod.withoutData));
    }

    private Member seen(SimulatedMember member) {
        return new Member(
                member.id,
                member.stray ? Member.FOREIGN : member.ordinal,
                url(member.ordinal),
                member.learner,
                member.started);
    }

    long newId() {
        return ids++;
    }
}
