package io.metastore.operator.plan;

import io.metastore.api.MemberTrouble;
import io.metastore.api.TroubleCause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A settled cluster, and what a test changes about it. Member {@code n} has the id {@code 100+n}.
 */
final class Scene {
    static final Upgrade NO_UPGRADE =
            new Upgrade(new ImageVerdict(ImageVerdict.Stage.Accepted, ""), OptionalInt.empty());

    private static final long INDEX = 50_000;

    private Restore restore = new Restore(Restore.Stage.NotWanted);
    private Upgrade upgrade = NO_UPGRADE;
    private Optional<Recovery> recovery = Optional.empty();
    private Trial trial = Trial.ABSENT;
    private DesiredState desired;
    private Optional<Fleet> fleet;
    private Optional<JoinList> joinList;
    private List<Pod> pods = new ArrayList<>();
    private List<Volume> volumes = new ArrayList<>();
    private Optional<List<Member>> members;

    private Scene(int size) {
        desired = new DesiredState(size, "t", false, true, true);
        fleet = Optional.of(new Fleet(size, "t"));
        List<Member> all = new ArrayList<>();
        for (int ordinal = 0; ordinal < size; ordinal++) {
            pods.add(serving(ordinal, "t", INDEX));
            volumes.add(volume(ordinal, OptionalLong.of(id(ordinal)), false));
            all.add(new Member(id(ordinal), ordinal, url(ordinal), false, true));
        }
        members = Optional.of(all);
        joinList = Optional.of(new JoinList(true, urls(size)));
    }

    /** A cluster that has nothing left to do; member 0 leads. */
    static Scene settled(int size) {
        return new Scene(size);
    }

    static long id(int ordinal) {
        return 100L + ordinal;
    }

    static String url(int ordinal) {
        return SimulatedCluster.url(ordinal);
    }

    private static SortedSet<String> urls(int size) {
        return IntStream.range(0, size)
                .mapToObj(Scene::url)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Pod serving(int ordinal, String template, long index) {
        return serving(ordinal, template, new Answer(id(ordinal), id(0), index));
    }

    private static Pod serving(int ordinal, String template, Answer answer) {
        return new Pod(
                ordinal,
                "p" + ordinal,
                template,
                true,
                false,
                false,
                false,
                false,
                false,
                Optional.of(answer),
                Trouble.UNKNOWN);
    }

    private static Volume volume(int ordinal, OptionalLong memberId, boolean terminating) {
        return new Volume(ordinal, "v" + ordinal, memberId, terminating, false, false, false);
    }

    Scene wants(DesiredState other) {
        desired = other;
        return this;
    }

    Scene restore(Restore state) {
        restore = state;
        return this;
    }

    Scene wantsReplicas(int replicas) {
        return wants(
                new DesiredState(
                        replicas,
                        desired.template(),
                        desired.paused(),
                        desired.rolls(),
                        desired.deletesVolumes()));
    }

    Scene wantsTemplate(String template) {
        fleet = fleet.map(set -> new Fleet(set.replicas(), template));
        return wants(new DesiredState(desired.replicas(), template, false, desired.rolls(), true));
    }

    Scene withoutFleet() {
        fleet = Optional.empty();
        pods = new ArrayList<>();
        members = Optional.empty();
        return this;
    }

    Scene withReplicas(int replicas) {
        fleet = fleet.map(set -> new Fleet(replicas, set.template()));
        return this;
    }

    Scene withoutVolumes() {
        volumes = new ArrayList<>();
        return this;
    }

    Scene withoutJoinList() {
        joinList = Optional.empty();
        return this;
    }

    Scene withoutQuorum() {
        members = Optional.empty();
        return this;
    }

    /** Its pod neither answers nor is ready. */
    Scene down(int ordinal) {
        return withoutStatus(ordinal, false);
    }

    /** Its member has restarted and waits for a majority. */
    Scene recovering(int ordinal) {
        return withoutStatus(ordinal, true);
    }

    Scene upgrade(ImageVerdict.Stage image, OptionalInt levelDue) {
        upgrade = new Upgrade(new ImageVerdict(image, ""), levelDue);
        return this;
    }

    private Scene withoutStatus(int ordinal, boolean recovering) {
        return replace(
                ordinal,
                pod ->
                        new Pod(
                                ordinal,
                                pod.uid(),
                                pod.template(),
                                false,
                                false,
                                pod.outdated(),
                                false,
                                recovering,
                                false,
                                Optional.empty(),
                                Trouble.UNKNOWN));
    }

    Scene pod(int ordinal, String template) {
        return replace(ordinal, pod -> serving(ordinal, template, INDEX));
    }

    /** The leader reports the alarm CORRUPT for this ID. */
    Scene corrupt(long memberId) {
        return leaderSays(Set.of(memberId), Refusal.None);
    }

    /** Its member answers, but the kubelet has not yet found its new pod ready. */
    Scene starting(int ordinal) {
        return replace(
                ordinal,
                pod ->
                        new Pod(
                                ordinal,
                                pod.uid(),
                                pod.template(),
                                false,
                                false,
                                false,
                                false,
                                false,
                                false,
                                pod.answer(),
                                new Trouble(Trouble.Kind.Restarting, "")));
    }

    Scene troubled(int ordinal, Trouble.Kind kind) {
        return replace(ordinal, pod -> pod.withTrouble(new Trouble(kind, "")));
    }

    Scene leaderSays(Set<Long> corrupt, Refusal refusal) {
        var answer = new Answer(id(0), id(0), INDEX, corrupt, refusal, Usage.UNKNOWN, List.of());
        return replace(
                0,
                pod ->
                        new Pod(
                                0,
                                pod.uid(),
                                pod.template(),
                                false,
                                false,
                                false,
                                false,
                                false,
                                false,
                                Optional.of(answer),
                                Trouble.UNKNOWN));
    }

    Scene uses(int ordinal, Usage usage) {
        var answer =
                new Answer(id(ordinal), id(0), INDEX, Set.of(), Refusal.None, usage, List.of());
        return replace(ordinal, pod -> serving(ordinal, pod.template(), answer));
    }

    Scene complains(int ordinal, Refusal refusal) {
        return complains(ordinal, refusal, TroubleCause.DISK);
    }

    Scene complains(int ordinal, Refusal refusal, TroubleCause cause) {
        var answer =
                new Answer(
                        id(ordinal),
                        id(0),
                        INDEX,
                        Set.of(),
                        refusal,
                        Usage.UNKNOWN,
                        List.of(new MemberTrouble(cause, "slow")));
        return replace(ordinal, pod -> serving(ordinal, pod.template(), answer));
    }

    Scene crashing(int ordinal) {
        return replace(
                ordinal,
                pod ->
                        new Pod(
                                ordinal,
                                pod.uid(),
                                pod.template(),
                                false,
                                false,
                                false,
                                true,
                                false,
                                false,
                                Optional.empty(),
                                Trouble.UNKNOWN));
    }

    Scene behind(int ordinal) {
        return replace(
                ordinal,
                pod -> serving(ordinal, pod.template(), INDEX - Planner.LAG_ENTRIES_MAX - 1));
    }

    private Scene replace(int ordinal, UnaryOperator<Pod> change) {
        pods = pods.stream().map(p -> p.ordinal() == ordinal ? change.apply(p) : p).toList();
        return this;
    }

    Scene volumeOf(int ordinal, OptionalLong memberId) {
        return replace(volume(ordinal, memberId, false));
    }

    /** It was made anew, with no mark, after its pod was seen. */
    Scene newVolumeOf(int ordinal) {
        return replace(new Volume(ordinal, "new", OptionalLong.empty(), false, false, true, false));
    }

    Scene recovers(int ordinal, Recovery.Stage stage) {
        recovery = Optional.of(new Recovery(ordinal, stage, ""));
        return this;
    }

    /** The last words in the pod were that this member lacks its data. */
    Scene missesData(int ordinal, long memberId) {
        var trouble = new Trouble(Trouble.Kind.Other, "", OptionalLong.of(memberId));
        return replace(ordinal, pod -> pod.withTrouble(trouble));
    }

    Scene deletedVolumeOf(int ordinal) {
        return replace(volume(ordinal, OptionalLong.of(id(ordinal)), true));
    }

    Scene otherLineageOn(int ordinal) {
        return replace(
                new Volume(ordinal, "v" + ordinal, OptionalLong.of(7), false, false, false, true));
    }

    Scene withoutPod(int ordinal) {
        pods = pods.stream().filter(pod -> pod.ordinal() != ordinal).toList();
        return this;
    }

    Scene smallVolumeOf(int ordinal) {
        return replace(
                new Volume(
                        ordinal,
                        "v" + ordinal,
                        OptionalLong.of(id(ordinal)),
                        false,
                        true,
                        false,
                        false));
    }

    private Scene replace(Volume volume) {
        volumes = volumes.stream().map(v -> v.ordinal() == volume.ordinal() ? volume : v).toList();
        return this;
    }

    Scene withoutMember(int ordinal) {
        members = members.map(all -> all.stream().filter(m -> m.ordinal() != ordinal).toList());
        joinList =
                joinList.map(
                        list -> {
                            TreeSet<String> rest = new TreeSet<>(list.urls());
                            rest.remove(url(ordinal));
                            return new JoinList(true, rest);
                        });
        return this;
    }

    Scene learner(int ordinal, boolean started) {
        members =
                members.map(
                        all ->
                                all.stream()
                                        .map(
                                                m ->
                                                        m.ordinal() == ordinal
                                                                ? new Member(
                                                                        m.id(),
                                                                        ordinal,
                                                                        m.peerUrl(),
                                                                        true,
                                                                        started)
                                                                : m)
                                        .toList());
        return this;
    }

    Scene with(Trial observed) {
        trial = observed;
        return this;
    }

    Decision next() {
        return Planner.next(state());
    }

    ObservedState state() {
        return new ObservedState(
                desired,
                restore,
                upgrade,
                recovery,
                trial,
                fleet,
                joinList,
                pods,
                volumes,
                members,
                Scene::url);
    }

    Scene warming(int ordinal) {
        return replace(
                ordinal,
                pod ->
                        new Pod(
                                ordinal,
                                pod.uid(),
                                pod.template(),
                                true,
                                false,
                                false,
                                false,
                                false,
                                true,
                                pod.answer(),
                                pod.trouble()));
    }
}
