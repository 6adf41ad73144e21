package io.metastore.simulation;

import io.metastore.simulation.process.Lane;
import java.util.List;
import java.util.SplittableRandom;

/** Adds to another script the faults that only real files and connections can have. */
final class MachineFaults implements Script {
    private enum Kind {
        CRASH_AT_THE_DISK,
        CRASH_AT_THE_DISK_WHILE_STARTING,
        HANGING_DISK,
        HANGING_LOG,
        REFUSED_CONNECTIONS,
        FLIPPED_BIT,
        CONNECTION_RESET
    }

    private static final long PAUSE_NANOS_MAX = 2_500_000_000L;
    private static final long HANG_NANOS_MAX = 3_000_000_000L;
    private static final long DOWN_NANOS_MAX = 1_500_000_000L;
    private static final long REVIVE_NANOS = 100_000_000;
    private static final int OPERATIONS_MAX = 30;

    private final Cluster cluster;
    private final Script script;
    private final Lane lane;
    private final SplittableRandom random;
    private boolean stopped;

    MachineFaults(Cluster cluster, Script script) {
        this.cluster = cluster;
        this.script = script;
        this.lane = cluster.scheduler().lane(cluster.world(), "machine faults");
        this.random = lane.random();
    }

    @Override
    public void start() {
        script.start();
        lane.after(lane.upTo(PAUSE_NANOS_MAX), "fault", this::next);
    }

    private void next() {
        if (stopped) {
            return;
        }
        List<SimulatedMember> running = cluster.running();
        if (!running.isEmpty()) {
            Kind[] kinds = Kind.values();
            harm(running.get(random.nextInt(running.size())), kinds[random.nextInt(kinds.length)]);
        }
        lane.after(lane.upTo(PAUSE_NANOS_MAX), "fault", this::next);
    }

    private void harm(SimulatedMember victim, Kind kind) {
        cluster.scheduler().count(kind.name());
        cluster.scheduler().trace(cluster.world(), "faults", victim.name() + " has " + kind);
        RealHost host = (RealHost) victim.host();
        switch (kind) {
            case CRASH_AT_THE_DISK -> crashAtTheDisk(victim, host);
            case CRASH_AT_THE_DISK_WHILE_STARTING -> {
                victim.crash();
                victim.start();
                crashAtTheDisk(victim, host);
            }
            case HANGING_DISK -> host.files().hang(lane.upTo(HANG_NANOS_MAX));
            case HANGING_LOG -> host.files().hangLog(lane.upTo(HANG_NANOS_MAX));
            case REFUSED_CONNECTIONS -> host.reject(cluster.members(), lane.upTo(DOWN_NANOS_MAX));
            case FLIPPED_BIT -> host.damageNextRun();
            case CONNECTION_RESET -> host.jvm().resetConnection();
        }
    }

    private void crashAtTheDisk(SimulatedMember victim, RealHost host) {
        host.files()
                .before(
                        1 + random.nextInt(OPERATIONS_MAX),
                        () -> {
                            lane.after(lane.upTo(DOWN_NANOS_MAX), "restart", () -> revive(victim));
                            victim.crash();
                        });
    }

    private static void revive(SimulatedMember member) {
        if (!member.isRunning()) {
            member.start();
        }
    }

    @Override
    public void stop() {
        stopped = true;
        cluster.members().forEach(member -> ((RealHost) member.host()).disarm());
        script.stop();
        keepRunning();
    }

    /** A run that has begun with a flipped bit may end later. */
    private void keepRunning() {
        cluster.members().forEach(MachineFaults::revive);
        lane.after(REVIVE_NANOS, "revive", this::keepRunning);
    }

    @Override
    public void checkSettled() {
        script.checkSettled();
    }

    @Override
    public void check() {
        for (SimulatedMember member : cluster.members()) {
            Acknowledged.require(!member.isStopping(), "%s does not stop", member.name());
        }
        script.check();
    }
}
