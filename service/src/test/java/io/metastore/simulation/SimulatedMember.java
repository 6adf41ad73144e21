package io.metastore.simulation;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.MoveLeaderRequest;
import io.metastore.log.LogLine;
import io.metastore.member.Identity;
import io.metastore.metrics.Meters;
import io.metastore.node.Node;
import io.metastore.node.NodeSettings;
import io.metastore.node.Tenant;
import io.metastore.node.access.Caller;
import io.metastore.node.admission.SpaceLimits;
import io.metastore.node.auth.AuthSettings;
import io.metastore.node.maintenance.AutoCompactionSettings;
import io.metastore.node.maintenance.CompactionSettings;
import io.metastore.node.maintenance.VerificationSettings;
import io.metastore.node.membership.MemberRemovedException;
import io.metastore.node.membership.Placement;
import io.metastore.node.membership.ReconfigurationRules;
import io.metastore.node.replication.ProposalLimits;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.runtime.NodeEvents;
import io.metastore.raft.ConsensusConfig;
import io.metastore.raft.Peer;
import io.metastore.raft.ReadMode;
import io.metastore.settings.SettingValues;
import io.metastore.simulation.process.Hazards;
import io.metastore.simulation.process.Lane;
import io.metastore.simulation.process.Process;
import io.metastore.simulation.process.SimulatedExecutor;
import io.metastore.simulation.process.SimulatedThreads;
import io.metastore.simulation.raft.Disk;
import io.metastore.simulation.raft.Group;
import io.metastore.simulation.raft.RaftCore;
import io.metastore.simulation.raft.SimulatedConsensus;
import io.metastore.verification.Inconsistency;
import io.metastore.watch.WatchLimits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** One member of a simulated cluster through all its runs: a real node on simulated ground. */
final class SimulatedMember {
    static final long CLUSTER = 77;
    private static final long REQUEST_MILLIS_MAX =
            NodeSettings.requestTimeoutMillis((int) RaftCore.ELECTION_MILLIS);
    private static final int SNAPSHOT_ENTRIES = 25;

    private final Cluster cluster;
    private final long id;
    private final boolean durable;
    private final Disk disk;
    private final Hazards hazards;
    private final SplittableRandom random;
    private final List<Runnable> connections = new ArrayList<>();
    private @Nullable Run run;
    private int runs;
    private int leaderPriority = Placement.PRIORITY_DEFAULT;

    /** The members that it has met; empty for a founder. */
    private final List<Member> joined;

    private boolean retired;

    /** What a crash ends. */
    private record Run(
            Process process, Node node, SimulatedConsensus consensus, SimulatedEngine engine) {}

    SimulatedMember(Cluster cluster, long id, boolean durable, SplittableRandom random) {
        this(cluster, id, durable, random, List.of());
    }

    private SimulatedMember(
            Cluster cluster,
            long id,
            boolean durable,
            SplittableRandom random,
            List<Member> joined) {
        this.joined = joined;
        this.cluster = cluster;
        this.id = id;
        this.durable = durable;
        this.random = random;
        this.hazards = new Hazards(cluster.scheduler());
        this.disk = new Disk(Group.of(joined.isEmpty() ? cluster.initialMembers() : List.of()));
    }

    /** The member that joins in place of this one. */
    SimulatedMember successor(long successorId, List<Member> members) {
        return new SimulatedMember(cluster, successorId, durable, random.split(), members);
    }

    /** Ends it for good, because its disk is damaged or it was removed. */
    void retire() {
        retired = true;
        crash();
    }

    boolean isRetired() {
        return retired;
    }

    long id() {
        return id;
    }

    String name() {
        return "m" + id;
    }

    /** Takes effect at the next start. */
    void setLeaderPriority(int priority) {
        leaderPriority = priority;
    }

    Hazards hazards() {
        return hazards;
    }

    boolean isRunning() {
        return run != null;
    }

    boolean leads() {
        return run != null && run.node().leadership().isSelf();
    }

    Process process() {
        return run().process();
    }

    Node node() {
        return run().node();
    }

    /** Null if the present run has no tenant with this number. */
    @Nullable Tenant tenant(int number) {
        return number == 0 ? node().tenant() : node().tenants().present().numbered(number);
    }

    SimulatedEngine engine() {
        return run().engine();
    }

    /** Null while other members cannot reach this one. */
    @Nullable SimulatedConsensus consensus() {
        return run == null || !run.consensus().isStarted() ? null : run.consensus();
    }

    private Run run() {
        Run current = run;
        if (current == null) {
            throw new IllegalStateException(name() + " does not run");
        }
        return current;
    }

    /** Told when the present run ends. */
    void onEnd(Runnable disconnect) {
        connections.add(disconnect);
    }

    /** A thread of the present run. */
    SimulatedExecutor thread(String name) {
        Lane lane = cluster.scheduler().lane(process(), name);
        return new SimulatedExecutor(lane, 200_000);
    }

    void start() {
        if (retired) {
            return;
        }
        runs++;
        Process process =
                new Process(
                        cluster.scheduler(), name() + "." + runs, random.nextLong(), this::ended);
        SimulatedEngine engine =
                new SimulatedEngine(disk, durable, hazards, process, cluster.bugs());
        SimulatedConsensus consensus =
                new SimulatedConsensus(
                        new SimulatedConsensus.Owner(id, name(), disk, process),
                        cluster.surroundings());
        Node node = new Node(settings(), engine.storage(), consensus, environment(process));
        run = new Run(process, node, consensus, engine);
        cluster.scheduler().lane(process, "main").after(0, "start", () -> begin(node));
    }

    private void begin(Node node) {
        try {
            node.start();
        } catch (RuntimeException e) {
            failed(e);
        }
    }

    private NodeEnvironment environment(Process process) {
        return new NodeEnvironment(
                new SimulatedThreads(cluster.scheduler(), process),
                process::nanoTime,
                cluster::wallMillis,
                random::nextLong,
                Meters.NONE,
                new Events());
    }

    private NodeSettings settings() {
        List<Member> members =
                cluster.initialMembers().stream()
                        .map(
                                member ->
                                        Member.newBuilder()
                                                .setID(member)
                                                .addPeerURLs("http://127.0.0.1:" + member)
                                                .build())
                        .toList();
        List<Peer> peers =
                cluster.initialMembers().stream()
                        .map(member -> new Peer(member, "127.0.0.1", member.intValue()))
                        .toList();
        int port = joined.isEmpty() ? (int) id : 1;
        var values =
                new SettingValues(
                        Map.of(
                                "snapshot-count",
                                "" + SNAPSHOT_ENTRIES,
                                "warning-apply-duration",
                                "PT1000H"));
        return new NodeSettings(
                joined.isEmpty()
                        ? new Identity(
                                cluster.id(), id, name(), List.of("http://" + name()), members)
                        : new Identity(
                                CLUSTER, id, name(), List.of("http://" + name()), joined, true, 0),
                new ConsensusConfig(
                        "simulated",
                        new Peer(id, "127.0.0.1", port),
                        joined.isEmpty() ? peers : List.of(),
                        joined.isEmpty() ? peers : List.of(new Peer(id, "127.0.0.1", port)),
                        "127.0.0.1",
                        port,
                        Path.of("target", "simulation", "nothing-is-written"),
                        (int) RaftCore.ELECTION_MILLIS,
                        (int) RaftCore.HEARTBEAT_MILLIS,
                        ReadMode.INDEX,
                        false,
                        0),
                Path.of("target", "simulation", "nothing-is-written"),
                ProposalLimits.of(1 << 20, REQUEST_MILLIS_MAX, 64 << 20, 32_768, 16 << 20),
                new WatchLimits(1_000, 100, 4, 2_000, 500, 5, 500, 3, 500, 100, 3_000_000_000L),
                new ReconfigurationRules(false, 3, REQUEST_MILLIS_MAX, cluster.hasAutoRepair()),
                new Placement(leaderPriority, false),
                new CompactionSettings(
                        7, 10, new AutoCompactionSettings(AutoCompactionSettings.Mode.REVISION, 0)),
                new VerificationSettings(false, true, 4_000, 3_000),
                new SpaceLimits(-1, OptionalLong.of(0), 64 << 20),
                AuthSettings.DEFAULT,
                () -> values);
    }

    /** Ends the process in the middle of whatever it does. */
    void crash() {
        if (run != null) {
            run.process().crash();
        }
    }

    /**
     * Ends the process in good order. A leader must have handed over before: it would wait here for
     * that, and nothing goes on meanwhile.
     */
    void stop() {
        Run ending = run();
        ending.node().close();
        ending.process().exit();
        ended();
    }

    /** Asks this leader to let another member lead. */
    void handOver(long to) {
        SimulatedExecutor operator = thread("operator");
        operator.execute(
                () ->
                        node().membership()
                                .transfer()
                                .move(
                                        MoveLeaderRequest.newBuilder().setTargetID(to).build(),
                                        Caller.ofMember(operator))
                                .whenComplete(
                                        (moved, failure) -> {
                                            if (failure != null) {
                                                cluster.scheduler().count("moves refused");
                                            }
                                        }));
    }

    private void ended() {
        run = null;
        cluster.scheduler().count("ends");
        hazards.disarm();
        disk.crash(random);
        List<Runnable> ended = List.copyOf(connections);
        connections.clear();
        ended.forEach(Runnable::run);
        cluster.ended(this);
    }

    private void failed(Throwable cause) {
        if (cause instanceof MemberRemovedException && cluster.hasAutoRepair()) {
            retired = true;
        } else if (!hazards.memberFailed() && run != null) {
            cluster.scheduler()
                    .fail(new SimulationFailure(name() + " failed without a reason", cause));
        }
        crash();
    }

    private final class Events implements NodeEvents {
        @Override
        public void failed(Throwable cause) {
            SimulatedMember.this.failed(cause);
        }

        @Override
        public void happened(LogLine line) {
            // Nobody reads the log of a simulation.
        }

        @Override
        public void inconsistent(Inconsistency finding) {
            cluster.differs(finding);
        }
    }
}
