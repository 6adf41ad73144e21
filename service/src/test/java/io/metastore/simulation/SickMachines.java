package io.metastore.simulation;

import io.metastore.simulation.process.Lane;
import java.util.ArrayList;
import java.util.List;

/** The faults that members serve through, each followed by a second one at the worst moment. */
final class SickMachines implements Script {
    private enum Scene {
        POWER_CUT_AHEAD_OF_THE_LOG,
        ONLY_A_STALLED_FOLLOWER_IS_LEFT,
        ALL_DISKS_STALL,
        LEADER_REFUSES,
        ELECTION_DURING_A_STALL
    }

    private static final long SECOND = 1_000_000_000;
    private static final long SCENE_NANOS = 3 * SECOND;

    private final Cluster cluster;
    private final List<Scene> scenes;
    private final LeaseHolders holders;
    private final Lane lane;
    private boolean stopped;

    SickMachines(Cluster cluster) {
        this(cluster, List.of(Scene.values()));
    }

    private SickMachines(Cluster cluster, List<Scene> scenes) {
        this.cluster = cluster;
        this.scenes = scenes;
        this.holders = new LeaseHolders(cluster);
        this.lane = cluster.scheduler().lane(cluster.world(), "sick machines");
    }

    /** Only refusals, because a lease does not hold through a hand-over anyway. */
    static SickMachines withReadsByLease(Cluster cluster) {
        cluster.readByLease();
        return new SickMachines(cluster, List.of(Scene.LEADER_REFUSES));
    }

    @Override
    public void start() {
        holders.start();
        after(2 * SECOND, this::next);
    }

    private void next() {
        heal();
        List<SimulatedMember> others = new ArrayList<>(cluster.members());
        SimulatedMember leader =
                others.stream().filter(SimulatedMember::leads).findFirst().orElse(null);
        if (leader == null) {
            after(SECOND / 2, this::next);
            return;
        }
        others.remove(leader);
        Scene scene = anyOf(scenes);
        cluster.scheduler().count(scene.name());
        cluster.scheduler().trace(cluster.world(), "faults", scene + " under " + leader.name());
        play(scene, leader, others);
        after(SCENE_NANOS, this::next);
    }

    private void play(Scene scene, SimulatedMember leader, List<SimulatedMember> others) {
        SimulatedMember follower = anyOf(others);
        long soon = SECOND / 2 + lane.upTo(SECOND);
        switch (scene) {
            case POWER_CUT_AHEAD_OF_THE_LOG -> {
                SimulatedMember victim = anyOf(List.of(leader, follower));
                host(victim).files().hangLog(SCENE_NANOS);
                after(
                        soon + SECOND,
                        () ->
                                anyOf(List.of(List.of(victim), cluster.members()))
                                        .forEach(this::cutPower));
            }
            case ONLY_A_STALLED_FOLLOWER_IS_LEFT -> {
                others.remove(follower);
                host(follower).files().hang(SCENE_NANOS);
                others.forEach(other -> cluster.network().cut(leader.id(), other.id()));
                after(
                        soon / 2,
                        () -> {
                            leader.crash();
                            cutPower(follower);
                        });
            }
            case ALL_DISKS_STALL -> {
                cluster.members().forEach(member -> host(member).files().hang(2 * SECOND));
                after(
                        soon,
                        () ->
                                anyOf(
                                                List.of(
                                                        List.of(leader),
                                                        cluster.members(),
                                                        List.<SimulatedMember>of()))
                                        .forEach(this::cutPower));
            }
            case LEADER_REFUSES ->
                    host(leader).reject(anyOf(List.of(others, List.of(follower))), soon);
            case ELECTION_DURING_A_STALL -> {
                host(follower).files().hang(2 * SECOND);
                after(
                        soon,
                        () -> {
                            leader.crash();
                            leader.start();
                        });
            }
        }
    }

    private void cutPower(SimulatedMember member) {
        RealHost host = host(member);
        if (member.isRunning()) {
            host.nextEnd(true);
            member.crash();
        }
        host.files().hang(0);
        after(lane.upTo(SECOND / 10), () -> revive(member));
    }

    private void heal() {
        cluster.network().heal();
        cluster.members().forEach(SickMachines::revive);
    }

    private static void revive(SimulatedMember member) {
        if (!member.isRunning()) {
            member.start();
        }
    }

    private void after(long nanos, Runnable step) {
        lane.after(
                nanos,
                "fault",
                () -> {
                    if (!stopped) {
                        step.run();
                    }
                });
    }

    private <T> T anyOf(List<T> choices) {
        return choices.get(lane.random().nextInt(choices.size()));
    }

    private static RealHost host(SimulatedMember member) {
        return (RealHost) member.host();
    }

    @Override
    public void stop() {
        stopped = true;
        holders.stop();
        heal();
    }
}
