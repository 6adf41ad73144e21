package io.metastore.simulation;

import io.metastore.raft.Consensus;
import io.metastore.raft.LogDrop;
import io.metastore.simulation.process.Lane;
import java.util.List;

/** Amid the faults, members drop their logs again and again, as they do on a full disk. */
final class LogDrops implements Script {
    private static final long PAUSE_NANOS_MAX = 500_000_000;

    private final Cluster cluster;
    private final Faults faults;
    private final Lane lane;
    private boolean stopped;

    LogDrops(Cluster cluster) {
        this.cluster = cluster;
        this.faults = new Faults(cluster);
        this.lane = cluster.scheduler().lane(cluster.world(), "script");
    }

    @Override
    public void start() {
        faults.start();
        drop();
    }

    private void drop() {
        if (stopped) {
            return;
        }
        lane.after(lane.upTo(PAUSE_NANOS_MAX), "drop", this::drop);
        List<SimulatedMember> running = cluster.running();
        if (!running.isEmpty()) {
            SimulatedMember member = running.get(lane.random().nextInt(running.size()));
            List<LogDrop> ways = List.of(LogDrop.values());
            LogDrop how = ways.get(lane.random().nextInt(ways.size()));
            Consensus consensus = ((RealHost) member.host()).consensus();
            member.thread("disk").execute(() -> consensus.dropLog(how));
        }
    }

    @Override
    public void stop() {
        stopped = true;
        faults.stop();
    }
}
