package io.metastore.simulation;

import static io.metastore.simulation.Acknowledged.require;

import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.level.ThisProgram;
import io.metastore.node.Node;
import io.metastore.peer.RepairRequest;
import io.metastore.peer.RepairResponse;
import io.metastore.peer.RepairResponse.Verdict;
import io.metastore.raft.Consensus;
import io.metastore.raft.GroupConfiguration;
import io.metastore.simulation.process.Lane;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One member is damaged, and members crash at one step of its repair. The script plays the process
 * of a member that has stopped: it asks the leader, and starts the successor.
 */
final class Repair implements Script {
    /** The members have been healthy for long enough by then. */
    private static final long CALM_MILLIS = 6_000;

    private static final long ASK_MILLIS = 500;
    private static final long DOWN_MILLIS = 200;

    enum Damage {
        ALARM_OF_FOLLOWER,
        ALARM_OF_LEADER,
        DISK_OF_FOLLOWER,
        DISK_OF_LEADER
    }

    /** How far the repair has come. */
    enum Step {
        DAMAGED,
        REPLACED,
        OLD_VOTE_GONE,
        SUCCESSOR_STARTED,
        SUCCESSOR_PUBLISHED
    }

    enum Crash {
        LEADER,
        /** The damaged member or its successor. */
        REPAIRED,
        ALL
    }

    record Scene(Damage damage, Step step, Crash crash) {}

    private final Cluster cluster;
    private final Scene scene;
    private final Lane lane;
    private SimulatedMember old;
    private @Nullable SimulatedMember successor;
    private boolean crashed;
    private boolean responseLost;

    /** The real consensus answers later, so this has its last answer. */
    private Optional<Set<Long>> realVoters = Optional.empty();

    private boolean askingVoters;

    Repair(Cluster cluster, Scene scene) {
        this.cluster = cluster;
        this.scene = scene;
        this.lane = cluster.scheduler().lane(cluster.world(), "script");
    }

    /** A repair whose scene the seed chooses. */
    static Repair drawn(Cluster cluster) {
        SplittableRandom random = cluster.scheduler().lane(cluster.world(), "scene").random();
        return new Repair(
                cluster,
                new Scene(
                        any(Damage.values(), random),
                        any(Step.values(), random),
                        any(Crash.values(), random)));
    }

    private static <T> T any(T[] all, SplittableRandom random) {
        return all[random.nextInt(all.length)];
    }

    @Override
    public void start() {
        cluster.enableAutoRepair();
        lane.after(CALM_MILLIS * 1_000_000, "damage", this::damage);
    }

    private void damage() {
        SimulatedMember leader = leader().orElseThrow();
        boolean leads =
                scene.damage() == Damage.ALARM_OF_LEADER || scene.damage() == Damage.DISK_OF_LEADER;
        old = cluster.running().stream().filter(m -> m.leads() == leads).findFirst().orElseThrow();
        if (scene.damage() == Damage.DISK_OF_FOLLOWER || scene.damage() == Damage.DISK_OF_LEADER) {
            old.retire();
        } else {
            leader.thread("check")
                    .execute(
                            () ->
                                    leader.node()
                                            .tenant()
                                            .alarms()
                                            .raise(old.id(), AlarmType.CORRUPT));
        }
        watch();
        ask();
    }

    private Optional<SimulatedMember> leader() {
        return cluster.running().stream().filter(SimulatedMember::leads).findFirst();
    }

    private void watch() {
        if (leader().filter(leader -> isReached(leader.node(), leader)).isEmpty()) {
            lane.after(2_000_000, "watch", this::watch);
            return;
        }
        crashed = true;
        switch (scene.crash()) {
            case LEADER -> leader().orElseThrow().crash();
            case REPAIRED -> (successor == null ? old : successor).crash();
            case ALL -> cluster.running().forEach(SimulatedMember::crash);
        }
        lane.after(DOWN_MILLIS * 1_000_000, "restart", this::stop);
    }

    private boolean isReached(Node node, SimulatedMember leader) {
        return switch (scene.step()) {
            case DAMAGED -> old.isRetired() || !node.tenant().alarms().raised().isEmpty();
            case REPLACED -> node.repair().lastSeconds() != 0;
            case OLD_VOTE_GONE -> voters(leader).filter(ids -> !ids.contains(old.id())).isPresent();
            case SUCCESSOR_STARTED -> successor != null;
            case SUCCESSOR_PUBLISHED ->
                    successor != null
                            && node.cluster().members().stream()
                                    .anyMatch(member -> member.getName().equals(successor.name()));
        };
    }

    private Optional<Set<Long>> voters(SimulatedMember leader) {
        if (!(leader.host() instanceof RealHost host)) {
            return voters(leader.consensus()).toCompletableFuture().join();
        }
        if (!askingVoters) {
            askingVoters = true;
            leader.thread("check")
                    .execute(() -> voters(host.consensus()).thenAccept(this::answeredVoters));
        }
        return realVoters;
    }

    private static CompletionStage<Optional<Set<Long>>> voters(Consensus consensus) {
        return consensus
                .configuration()
                .handle(
                        (group, failure) ->
                                Optional.ofNullable(group).map(GroupConfiguration::voters));
    }

    private void answeredVoters(Optional<Set<Long>> voters) {
        realVoters = voters;
        askingVoters = false;
    }

    private void ask() {
        if (successor == null) {
            if (old.isRetired()) {
                cluster.running().forEach(member -> ask(member, this::answered));
            }
            lane.after(ASK_MILLIS * 1_000_000, "ask", this::ask);
        }
    }

    private void ask(SimulatedMember asked, Consumer<RepairResponse> answered) {
        RepairRequest request =
                RepairRequest.newBuilder()
                        .setClusterId(SimulatedMember.CLUSTER)
                        .setMemberId(old.id())
                        .setProgram(ThisProgram.describe())
                        .setFreeBytes(1L << 30)
                        .build();
        Node node = asked.node();
        asked.thread("stranger")
                .execute(
                        () ->
                                node.repair()
                                        .answer(request)
                                        .thenAccept(
                                                response ->
                                                        lane.after(
                                                                0,
                                                                "answer",
                                                                () -> answered.accept(response))));
    }

    private void answered(RepairResponse response) {
        require(response.getVerdict() != Verdict.REMOVED, "the successor was not offered");
        if (response.getVerdict() != Verdict.REPLACED || successor != null) {
            return;
        }
        if (responseLost) {
            successor = old.successor(response.getSuccessorId(), response.getMembersList());
            cluster.replace(old, successor);
            successor.start();
        }
        // The process dies once before it has noted the response.
        responseLost = true;
    }

    @Override
    public void stop() {
        cluster.members().stream().filter(m -> !m.isRunning()).forEach(SimulatedMember::start);
    }

    @Override
    public void check() {
        require(crashed && successor != null, "%s: crashed=%s, no successor", scene, crashed);
        SimulatedMember leader = leader().orElseThrow();
        Set<Long> all =
                cluster.members().stream().map(SimulatedMember::id).collect(Collectors.toSet());
        askingVoters = false;
        voters(leader);
        cluster.scheduler().runFor(ASK_MILLIS);
        require(
                voters(leader).equals(Optional.of(all)),
                "%s: voters are %s",
                scene,
                voters(leader));
        require(leader.node().tenant().alarms().raised().isEmpty(), "%s: the alarm stays", scene);

        List<Verdict> verdicts = new ArrayList<>();
        ask(leader, response -> verdicts.add(response.getVerdict()));
        cluster.scheduler().runFor(ASK_MILLIS);
        require(
                verdicts.equals(List.of(Verdict.REMOVED)),
                "the id of a member that has started is given out again: %s",
                verdicts);
    }
}
