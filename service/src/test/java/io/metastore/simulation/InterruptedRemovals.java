package io.metastore.simulation;

import io.metastore.raft.Consensus;
import io.metastore.raft.GroupChange;
import io.metastore.raft.Role;
import io.metastore.simulation.process.Lane;
import io.metastore.simulation.process.Process;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Whenever a leader begins to remove a voter, it falls silent in the middle and crashes. A change
 * takes milliseconds, so random faults hardly ever meet one. Nor do clients meet the moment between
 * an election and the first commit, so each new leader is asked for reads all that time.
 */
final class InterruptedRemovals implements Script {
    /** With such delays, some writes are always on their way. */
    private static final long DELAY_MILLIS_MAX = 20;

    private static final long SILENT_AFTER_NANOS_MAX = 30_000_000;
    private static final long CRASH_AFTER_NANOS = 100_000_000;
    private static final long DOWN_NANOS_MAX = 500_000_000;
    private static final long READ_NANOS = 5_000_000;

    private final Cluster cluster;
    private final Lane lane;
    private final Map<Process, Executor> readers = new HashMap<>();
    private boolean stopped;

    InterruptedRemovals(Cluster cluster) {
        this.cluster = cluster;
        this.lane = cluster.scheduler().lane(cluster.world(), "script");
    }

    @Override
    public void start() {
        cluster.network().slow(DELAY_MILLIS_MAX);
        ((RealHost) cluster.members().get(0).host()).promises().onChange(this::changing);
        read();
    }

    private void changing(long leaderId, GroupChange change) {
        if (!stopped && change.kind() == GroupChange.Kind.REMOVE_VOTER) {
            cluster.running().stream()
                    .filter(member -> member.id() == leaderId)
                    .forEach(leader -> interrupt(leader, change.memberId()));
        }
    }

    private void interrupt(SimulatedMember leader, long leaving) {
        cluster.scheduler().count("removals interrupted");
        if (lane.random().nextInt(4) > 0) {
            ((RealHost) leader.host()).files().hang(2 * CRASH_AFTER_NANOS);
        }
        lane.after(
                lane.upTo(SILENT_AFTER_NANOS_MAX),
                "silence",
                () -> cluster.network().cut(leader.id(), leaving));
        lane.after(CRASH_AFTER_NANOS, "crash", leader::crash);
        lane.after(
                2 * CRASH_AFTER_NANOS + lane.upTo(DOWN_NANOS_MAX),
                "restart",
                () -> {
                    cluster.network().heal();
                    if (!leader.isRunning()) {
                        leader.start();
                    }
                });
    }

    private void read() {
        if (stopped) {
            return;
        }
        lane.after(READ_NANOS, "read", this::read);
        if (cluster.running().stream().noneMatch(SimulatedMember::leads)) {
            cluster.running().forEach(this::readIfElected);
        }
    }

    private void readIfElected(SimulatedMember member) {
        Consensus consensus = ((RealHost) member.host()).consensus();
        readers.computeIfAbsent(member.process(), first -> member.thread("reader"))
                .execute(
                        () -> {
                            if (consensus.status().role() == Role.LEADER) {
                                var _ = consensus.readBarrier();
                            }
                        });
    }

    @Override
    public void stop() {
        stopped = true;
        cluster.network().slow(2);
    }
}
