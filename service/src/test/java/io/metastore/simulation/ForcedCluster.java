package io.metastore.simulation;

import io.metastore.simulation.process.Lane;
import java.util.concurrent.Executor;

/**
 * After some faults, all members but one are lost, and that one starts with {@code
 * --force-new-cluster}. It has all that was committed, so clients must miss nothing.
 */
final class ForcedCluster implements Script {
    private static final long FAULTS_NANOS = 5_000_000_000L;
    private static final long LOOK_NANOS = 50_000_000;

    /** Time for the survivor to sync what it has, also after a pause. */
    private static final long SYNC_NANOS = 4_000_000_000L;

    /** Shorter than most syncs, so that a read comes between the election and the first commit. */
    private static final long READ_NANOS = 500_000;

    private final Cluster cluster;
    private final Faults faults;
    private final Lane lane;
    private boolean forced;

    ForcedCluster(Cluster cluster) {
        this.cluster = cluster;
        this.faults = new Faults(cluster);
        this.lane = cluster.scheduler().lane(cluster.world(), "administrator");
    }

    @Override
    public void start() {
        faults.start();
        lane.after(
                FAULTS_NANOS,
                "calm",
                () -> {
                    faults.stop();

                    choose();
                });
    }

    private void choose() {
        for (SimulatedMember member : cluster.serving(0)) {
            if (member.leads()
                    && !cluster.order().members().isEmpty()
                    && member.engine().appliedIndex() == cluster.order().appliedIndex()) {
                loseAllBut(member);
                lane.after(SYNC_NANOS, "force", () -> force(member));
                return;
            }
        }
        lane.after(LOOK_NANOS, "choose", this::choose);
    }

    private void loseAllBut(SimulatedMember survivor) {
        for (SimulatedMember member : cluster.members()) {
            if (member.id() != survivor.id()) {
                member.retire();
                cluster.remove(member);
            }
        }
    }

    private void force(SimulatedMember survivor) {
        cluster.scheduler().count("forced clusters");
        forced = true;
        survivor.crash();
        survivor.forceNewCluster();
        survivor.start();
        read(survivor, survivor.thread("reader"));
    }

    private void read(SimulatedMember survivor, Executor thread) {
        if (!survivor.leads()) {
            thread.execute(((RealHost) survivor.host()).consensus()::readBarrier);
            lane.after(READ_NANOS, "read", () -> read(survivor, thread));
        }
    }

    @Override
    public void stop() {
        // The faults have ended before.
    }

    @Override
    public void check() {
        Acknowledged.require(
                forced && cluster.order().members().size() == 1, "no new cluster was forced");
    }
}
