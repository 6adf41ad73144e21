package io.metastore.simulation;

import io.metastore.raft.Consensus;
import io.metastore.simulation.process.Lane;
import java.util.List;

/**
 * Again and again, a leader's request to take over arrives late, and the leader hears nothing of
 * what follows. It then believes that it still leads, although a majority has answered it lately.
 */
final class LateHandOvers implements Script {
    private static final long PAUSE_NANOS = 2_500_000_000L;
    private static final long LATE_NANOS_MIN = 500_000_000;
    private static final long LATE_NANOS_SPREAD = 400_000_000;
    private static final long DEAF_NANOS = 1_200_000_000;

    private final Cluster cluster;
    private final Lane lane;
    private boolean stopped;

    LateHandOvers(Cluster cluster) {
        this.cluster = cluster;
        this.lane = cluster.scheduler().lane(cluster.world(), "script");
    }

    @Override
    public void start() {
        lane.after(
                PAUSE_NANOS,
                "hand-over",
                () -> {
                    if (!stopped) {
                        cluster.running().stream()
                                .filter(SimulatedMember::leads)
                                .findFirst()
                                .ifPresent(this::handOver);
                        start();
                    }
                });
    }

    private void handOver(SimulatedMember leader) {
        List<SimulatedMember> others =
                cluster.members().stream().filter(member -> member != leader).toList();
        long successor = others.get(lane.random().nextInt(others.size())).id();
        cluster.scheduler().trace(cluster.world(), "script", leader.name() + " hands over late");
        cluster.network().cut(leader.id(), successor);
        Consensus consensus = ((RealHost) leader.host()).consensus();
        leader.thread("operator").execute(() -> consensus.transferLeadership(successor));
        lane.after(
                LATE_NANOS_MIN + lane.upTo(LATE_NANOS_SPREAD),
                "deafen",
                () -> {
                    cluster.network().heal();
                    others.forEach(other -> cluster.network().cut(other.id(), leader.id()));
                    lane.after(DEAF_NANOS, "heal", cluster.network()::heal);
                });
    }

    @Override
    public void stop() {
        stopped = true;
    }
}
