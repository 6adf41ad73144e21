package io.metastore.simulation;

import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.node.Tenant;
import io.metastore.raft.ReadMode;
import io.metastore.simulation.process.Network;
import io.metastore.simulation.process.Process;
import io.metastore.simulation.process.Scheduler;
import io.metastore.simulation.raft.Bugs;
import io.metastore.simulation.raft.CommitOrder;
import io.metastore.simulation.raft.SimulatedConsensus;
import io.metastore.verification.Inconsistency;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** All members and what is between them. */
final class Cluster {
    private static final long WALL_MILLIS = 1_700_000_000_000L;

    private final Scheduler scheduler;
    private final Process world;
    private final Network network;
    private final CommitOrder order;
    private final Bugs bugs;
    private final Host.Factory hosts;
    private final List<Long> initialMembers;
    private final NavigableMap<Long, SimulatedMember> members = new TreeMap<>();
    private final long id;
    private long wallJumpMillis;
    private boolean autoRepair;
    private ReadMode readMode = ReadMode.INDEX;
    private long quotaBytes = -1;
    private long reserveBytes;
    private int snapshotEntries = 25;
    private @Nullable List<Inconsistency> findings;

    /**
     * @param size members the cluster starts with
     */
    Cluster(Scheduler scheduler, int size, SplittableRandom random, Bugs bugs) {
        this(scheduler, size, random, bugs, SimulatedMember.CLUSTER, StandInHost::new);
    }

    Cluster(
            Scheduler scheduler,
            int size,
            SplittableRandom random,
            Bugs bugs,
            long clusterId,
            Host.Factory hosts) {
        this.hosts = hosts;
        this.id = clusterId;
        this.scheduler = scheduler;
        this.bugs = bugs;
        this.world = new Process(scheduler, "world", 0, () -> {});
        this.network = new Network(scheduler, world);
        this.order = new CommitOrder(scheduler, bugs);
        this.initialMembers = LongStream.rangeClosed(1, size).boxed().toList();
        for (long id : initialMembers) {
            members.put(id, new SimulatedMember(this, id, random.nextBoolean(), random.split()));
        }
    }

    long id() {
        return id;
    }

    Scheduler scheduler() {
        return scheduler;
    }

    /** What is no member and never dies. */
    Process world() {
        return world;
    }

    Network network() {
        return network;
    }

    CommitOrder order() {
        return order;
    }

    Bugs bugs() {
        return bugs;
    }

    Host.Factory hosts() {
        return hosts;
    }

    List<Long> initialMembers() {
        return initialMembers;
    }

    List<SimulatedMember> members() {
        return List.copyOf(members.values());
    }

    List<SimulatedMember> running() {
        return members.values().stream().filter(SimulatedMember::isRunning).toList();
    }

    /** The members that run and have a tenant. */
    List<SimulatedMember> serving(int tenant) {
        return running().stream()
                .filter(member -> !member.isStopping() && member.tenant(tenant) != null)
                .toList();
    }

    SimulatedConsensus.Surroundings surroundings() {
        return new SimulatedConsensus.Surroundings(
                scheduler,
                network,
                id -> members.containsKey(id) ? members.get(id).consensus() : null,
                order,
                bugs);
    }

    long quotaBytes() {
        return quotaBytes;
    }

    /** Takes effect at the next start of each member. */
    void setQuotaBytes(long bytes) {
        quotaBytes = bytes;
    }

    int snapshotEntries() {
        return snapshotEntries;
    }

    /** Takes effect at the next start of each member. */
    void setSnapshotEntries(int entries) {
        snapshotEntries = entries;
    }

    long reserveBytes() {
        return reserveBytes;
    }

    /** Restarts all members with {@code --disk-reserve-bytes}. */
    void reserve(long bytes) {
        reserveBytes = bytes;
        running().forEach(SimulatedMember::crash);
        members().forEach(SimulatedMember::start);
    }

    ReadMode readMode() {
        return readMode;
    }

    /** Restarts all members with {@code --read-mode lease}. */
    void readByLease() {
        readMode = ReadMode.LEASE;
        running().forEach(SimulatedMember::crash);
        members().forEach(SimulatedMember::start);
    }

    boolean hasAutoRepair() {
        return autoRepair;
    }

    /** Restarts all members with {@code --auto-repair}. */
    void enableAutoRepair() {
        autoRepair = true;
        running().forEach(SimulatedMember::crash);
        members().forEach(SimulatedMember::start);
    }

    /** A member with an empty disk takes the place of one that has retired. */
    void replace(SimulatedMember old, SimulatedMember successor) {
        remove(old);
        add(successor);
    }

    void add(SimulatedMember member) {
        members.put(member.id(), member);
    }

    void remove(SimulatedMember member) {
        members.remove(member.id());
    }

    /** The time of day, which jumps. */
    long wallMillis() {
        return WALL_MILLIS + scheduler.nowMillis() + wallJumpMillis;
    }

    void jumpWallClock(long millis) {
        wallJumpMillis += millis;
    }

    /** A member does not run any more: its connections break. */
    void ended(SimulatedMember member) {
        for (SimulatedMember other : running()) {
            SimulatedConsensus consensus = other.consensus();
            if (consensus != null) {
                consensus.disconnected(member.id());
            }
        }
    }

    /** From now on, a difference that members find is no failure, and goes to this list. */
    List<Inconsistency> expectDifferences() {
        findings = new ArrayList<>();
        return findings;
    }

    void differs(Inconsistency finding) {
        if (findings == null) {
            scheduler.fail(new SimulationFailure("members differ: " + finding, null));
        } else {
            findings.add(finding);
        }
    }

    /** Compares what each member has applied with what it has to be. */
    void checkStates() {
        for (SimulatedMember member : running()) {
            checkNotFull(member);
            order.check(member.name(), member.engine());
        }
    }

    /** No client of a simulation keeps more than its quota holds, however near it comes. */
    private static void checkNotFull(SimulatedMember member) {
        for (Tenant tenant : member.node().tenants().all()) {
            Acknowledged.require(
                    tenant.alarms().raised().stream()
                            .noneMatch(alarm -> alarm.getAlarm() == AlarmType.NOSPACE),
                    "%s has NOSPACE in %s, which is not full",
                    member.name(),
                    tenant.name());
        }
    }
}
