package io.metastore.simulation.careless;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.app.RecoveryStart;
import io.metastore.engine.SnapshotFileFormat;
import io.metastore.engine.SnapshotFormats;
import io.metastore.engine.StateStorage;
import io.metastore.engine.memory.MemoryEngine;
import io.metastore.level.Level;
import io.metastore.log.LogLine;
import io.metastore.member.Identity;
import io.metastore.metrics.Meters;
import io.metastore.node.Node;
import io.metastore.node.NodeSettings;
import io.metastore.node.access.Caller;
import io.metastore.node.auth.AuthSettings;
import io.metastore.node.limits.SpaceLimits;
import io.metastore.node.maintenance.AutoCompactionSettings;
import io.metastore.node.maintenance.CompactionSettings;
import io.metastore.node.maintenance.VerificationSettings;
import io.metastore.node.membership.ClusterJoin;
import io.metastore.node.membership.MemberRemovedException;
import io.metastore.node.membership.PeerPort;
import io.metastore.node.membership.Placement;
import io.metastore.node.membership.ReconfigurationRules;
import io.metastore.node.replication.ProposalLimits;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.runtime.NodeEvents;
import io.metastore.node.runtime.NodeExecutors;
import io.metastore.peer.PeerLevels;
import io.metastore.peer.PeerLimits;
import io.metastore.raft.Consensus;
import io.metastore.raft.ConsensusConfig;
import io.metastore.raft.ConsensusObserver;
import io.metastore.raft.ConsensusStatus;
import io.metastore.raft.OtherLineageException;
import io.metastore.raft.Peer;
import io.metastore.raft.ReadMode;
import io.metastore.raft.jraft.BootstrapClient;
import io.metastore.raft.jraft.JRaftConsensus;
import io.metastore.raft.jraft.network.PeerAccess;
import io.metastore.settings.SettingValues;
import io.metastore.simulation.jvm.Jvm;
import io.metastore.simulation.jvm.SimulatedThread;
import io.metastore.simulation.jvm.SystemCalls;
import io.metastore.simulation.process.Process;
import io.metastore.verification.Inconsistency;
import io.metastore.watch.WatchLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** One address with its disk and its flags, and the member that runs there, if any does. */
final class Machine {
    private static final int ELECTION_MILLIS = 1000;

    /** Work on the disk while no member runs. */
    interface DiskWork {
        void on(Volume volume) throws IOException;
    }

    final String name;
    final String url;
    final Volume volume;
    private final int port;
    private final Site site;
    private final Jvm.Machine hardware;
    private final boolean durable;

    /** {@code --initial-cluster}, and whether its state is {@code existing}. */
    private Map<String, List<String>> initialCluster = Map.of();

    private boolean joins;

    private boolean diskFull;
    private String firstComplaint = "";
    private int runs;
    private @Nullable Process process;
    private Jvm jvm;
    private Consensus consensus;
    private Executor client;
    private @Nullable MemoryEngine engine;
    private @Nullable Node node;
    private String lastWords = "";

    Machine(Site site, int port) throws IOException {
        this.site = site;
        this.port = port;
        name = "m" + port;
        url = "http://127.0.0.1:" + port;
        volume = new Volume(site, name);
        hardware = new Jvm.Machine(port, volume.files, site.ports(), site::wallMillis);
        durable = site.random().nextBoolean();
        site.ports().assign(port, port);
    }

    void setFlags(Map<String, List<String>> cluster, boolean existing) {
        initialCluster = cluster;
        joins = existing;
    }

    /** Stops the member, and leaves its disk as a release before 0.6.0 would: without a lineage. */
    void makeDataOld() {
        changeDisk(Volume::deleteLineage);
    }

    /** From the next start on, the free space is below the reserve. */
    void setDiskFull(boolean full) {
        diskFull = full;
    }

    /**
     * What any of its runs has first said against its own data or that of another; empty if none
     * has.
     */
    String firstComplaint() {
        return firstComplaint;
    }

    private void complain(String words) {
        firstComplaint = firstComplaint.isEmpty() ? words : firstComplaint;
    }

    private List<Peer> othersInFlags() {
        return initialCluster.entrySet().stream()
                .filter(member -> !member.getKey().equals(name))
                .map(member -> Peer.at(0, member.getValue().get(0)))
                .toList();
    }

    Identity founder(Map<String, List<String>> cluster) {
        return Identity.derive(name, List.of("http://" + name), cluster, "careless");
    }

    /** Stops the member first. */
    void changeDisk(DiskWork work) {
        stop();
        var done = new AtomicBoolean();
        new Jvm(site.scheduler(), site.world(), hardware)
                .start(
                        "tool",
                        () -> {
                            try {
                                work.on(volume);
                                volume.files.syncAll();
                                done.set(true);
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            }
                        });
        assertThat(site.await(10_000, done::get)).as("the work on the disk ends").isTrue();
    }

    /** Also while the member runs. */
    Volume.Copy copyDisk() throws IOException {
        keepState();
        return volume.copy();
    }

    private void keepState() {
        if (durable && engine != null) {
            volume.state = engine.snapshot();
        }
    }

    boolean isRunning() {
        return process != null;
    }

    /** Counts its starts. */
    int runs() {
        return runs;
    }

    /** Whether it runs, has caught up and knows a leader. */
    boolean serves() {
        return node != null
                && !node.tenant().callers().gate().isRecovering()
                && node.leadership().isKnown();
    }

    /** The library's locks may only be taken by a simulated thread. */
    ConsensusStatus status() {
        return ask((own, caller) -> CompletableFuture.completedStage(own.consensusStatus()))
                .orElseThrow();
    }

    boolean leads() {
        return node != null && node.leadership().isSelf();
    }

    /** Has no effect unless this member leads. */
    void handOverTo(Machine other) {
        if (leads() && !other.leads()) {
            var _ =
                    ask(
                            (own, caller) ->
                                    consensus.transferLeadership(other.volume.owner.memberId()));
        }
    }

    /** Why its last run has ended by itself; empty if it has not. */
    String lastWords() {
        return lastWords;
    }

    MemoryEngine engine() {
        return engine;
    }

    Node node() {
        return node;
    }

    void start(boolean forceNewCluster) {
        if (isRunning()) {
            return;
        }
        site.act(forceNewCluster ? "forced starts" : "starts", name);
        lastWords = "";
        Process run = new Process(site.scheduler(), name + "." + ++runs, 0, this::ended);
        process = run;
        jvm = new Jvm(site.scheduler(), run, hardware);
        client = jvm.executor("client");
        jvm.start(
                "main",
                () -> {
                    try {
                        run(run, forceNewCluster && volume.owner != null);
                    } catch (RuntimeException e) {
                        failed(run, e);
                    }
                });
    }

    private void run(Process run, boolean forced) {
        if (volume.owner == null) {
            volume.owner = firstIdentity();
        }
        engine = volume.openEngine();
        NodeSettings settings = settings(volume.owner, forced);
        RecoveryStart.check(settings, engine, this::othersInFlags, Optional.empty());
        var access =
                new PeerAccess(
                        Optional.empty(),
                        false,
                        List.of(),
                        false,
                        PeerLimits.NONE,
                        new PeerLevels(Level.HIGHEST.number(), Level.OLDEST::number));
        var storage =
                new StateStorage(
                        engine,
                        SnapshotFileFormat.writer(engine),
                        !durable,
                        new SnapshotFormats(List.of(new SnapshotFileFormat())));
        NodeExecutors threads = NodeEnvironment.ofThisMachine(1, Meters.NONE, null).executors();
        var environment =
                new NodeEnvironment(
                        threads,
                        run::nanoTime,
                        site::wallMillis,
                        site.random().split()::nextLong,
                        Meters.NONE,
                        new Events(run));
        consensus = new JRaftConsensus(settings.consensus(), access, ConsensusObserver.NONE);
        var starting = new Node(settings, storage, consensus, environment);
        starting.start();
        node = starting;
    }

    /** As {@code app.MemberIdentity} does. */
    private Identity firstIdentity() {
        try (var calls = new BootstrapClient(Optional.empty(), ELECTION_MILLIS)) {
            var cluster =
                    new ClusterJoin(
                            name,
                            List.of("http://" + name),
                            initialCluster,
                            (peer, request) ->
                                    calls.call(peer, request, ELECTION_MILLIS)
                                            .handle(
                                                    (answer, failure) ->
                                                            Optional.ofNullable(answer))
                                            .toCompletableFuture()
                                            .join());
            if (joins) {
                return cluster.join(() -> SystemCalls.sleep(100));
            }
            return cluster.foundOrJoin(founder(initialCluster));
        }
    }

    /**
     * Snapshots are frequent and passwords cheap, because a life has few entries and little time.
     */
    private NodeSettings settings(Identity identity, boolean forced) {
        List<Peer> peers = identity.bootstrapMembers().stream().map(Peer::of).toList();
        Peer self = Peer.at(identity.memberId(), url);
        long requestMillis = NodeSettings.requestTimeoutMillis(ELECTION_MILLIS);
        var values =
                new SettingValues(
                        Map.of("snapshot-count", "25", "warning-apply-duration", "PT1000H"));
        return new NodeSettings(
                identity,
                new ConsensusConfig(
                        "c" + Long.toHexString(identity.clusterId()),
                        self,
                        identity.joined() ? List.of() : peers,
                        peers,
                        self.host(),
                        port,
                        volume.directory,
                        ELECTION_MILLIS,
                        100,
                        ReadMode.INDEX,
                        forced,
                        0),
                volume.directory.resolve("state"),
                ProposalLimits.of(1 << 20, requestMillis, 64 << 20, 32_768, 16 << 20),
                new WatchLimits(1_000, 100, 4, 2_000, 500, 5, 500, 3, 500, 100, 3_000_000_000L),
                new ReconfigurationRules(true, 1, requestMillis, false, PeerPort.OPEN),
                new Placement(Placement.PRIORITY_DEFAULT, false),
                new CompactionSettings(
                        7, 10, new AutoCompactionSettings(AutoCompactionSettings.Mode.REVISION, 0)),
                new VerificationSettings(false, true, 0, 60_000),
                new SpaceLimits(-1, OptionalLong.of(diskFull ? 1L << 50 : 0), 64 << 20),
                new AuthSettings(300_000, 4, null, 100),
                () -> values);
    }

    /** Kills the member. Half of the time, the machine loses power. */
    void stop() {
        if (process != null) {
            process.crash();
        }
    }

    private void ended() {
        keepState();
        process = null;
        node = null;
        engine = null;
        jvm.ended(site.random().nextBoolean());
        SimulatedThread.stopIfDead();
    }

    private void failed(Process run, Throwable cause) {
        if (!run.isAlive()) {
            return;
        }
        lastWords = String.valueOf(cause.getMessage());
        Jvm.log("ENDS: " + lastWords);
        complain(lastWords);
        boolean refusedToJoin = volume.owner == null && cause instanceof IllegalStateException;
        if (!(refusedToJoin
                || cause instanceof OtherLineageException
                || cause instanceof MemberRemovedException)) {
            site.scheduler()
                    .fail(new AssertionError(name + " ends without advice: " + cause, cause));
        }
        run.crash();
    }

    /** Sends a request as the administrator, and waits. Empty if it fails. */
    <T> Optional<T> ask(BiFunction<Node, Caller, CompletionStage<T>> request) {
        Node asked = node;
        if (asked == null) {
            return Optional.empty();
        }
        Executor thread = client;
        CompletableFuture<Optional<T>> answer =
                CompletableFuture.completedFuture(asked)
                        .thenComposeAsync(
                                _ -> request.apply(asked, Caller.ofMember(thread)), thread)
                        .handle(
                                (result, failure) -> {
                                    if (failure != null) {
                                        Jvm.log("request failed: " + failure);
                                    }
                                    return Optional.ofNullable(result);
                                });
        site.await(20_000, () -> answer.isDone() || node == null);
        return answer.getNow(Optional.empty());
    }

    @Override
    public String toString() {
        return name;
    }

    private final class Events implements NodeEvents {
        private final Process run;

        Events(Process run) {
            this.run = run;
        }

        @Override
        public void failed(Throwable cause) {
            Machine.this.failed(run, cause);
        }

        @Override
        public void happened(LogLine line) {
            Jvm.log(line.toString());
            if ("history".equals(line.facts().get(LogLine.EVENT))) {
                complain(line.message());
            }
        }

        @Override
        public void inconsistent(Inconsistency finding) {
            site.scheduler().fail(new AssertionError("members differ: " + finding));
        }
    }
}
