package io.metastore.simulation;

import io.metastore.metrics.Meters;
import io.metastore.node.Node;
import io.metastore.node.NodeSettings;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.runtime.NodeExecutors;
import io.metastore.raft.Consensus;
import io.metastore.raft.ConsensusObserver;
import io.metastore.raft.CorruptLogException;
import io.metastore.raft.jraft.JRaftConsensus;
import io.metastore.raft.jraft.network.PeerAccess;
import io.metastore.simulation.jvm.Jvm;
import io.metastore.simulation.jvm.Ports;
import io.metastore.simulation.jvm.SimulatedFiles;
import io.metastore.simulation.jvm.SimulatedThread;
import io.metastore.simulation.process.Lane;
import io.metastore.simulation.process.Process;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** SOFAJRaft with the product's log, transport and threads, in a simulated {@link Jvm}. */
final class RealHost implements Host {
    private static final int WAITING_SEARCHES_MAX = 16;

    private final Cluster cluster;
    private final Path directory;
    private final Jvm.Machine machine;
    private final Promises promises;
    private final Lane lane;
    private Jvm jvm;
    private Consensus consensus;
    private Node node;
    private CompletableFuture<Void> started;
    private boolean damageDue;
    private OptionalLong logBytes = OptionalLong.empty();
    private @Nullable Boolean losesPower;
    private @Nullable FlippedBit damage;

    RealHost(Cluster cluster, Path directory, Jvm.Machine machine, Promises promises) {
        this.cluster = cluster;
        this.directory = directory;
        this.machine = machine;
        this.promises = promises;
        this.lane = cluster.scheduler().lane(cluster.world(), "host");
    }

    SimulatedFiles files() {
        return machine.files();
    }

    Promises promises() {
        return promises;
    }

    Jvm jvm() {
        return jvm;
    }

    Consensus consensus() {
        return consensus;
    }

    /** The next run finds a wrong bit in its vote or its snapshot's position. Later ones do not. */
    void damageNextRun() {
        damageDue = true;
    }

    /** The next runs have so little memory for entries that a life can fill it. */
    void limitLog(long bytes) {
        logBytes = OptionalLong.of(bytes);
    }

    Ports ports() {
        return machine.ports();
    }

    /** Decides whether the next end is a power failure, which is otherwise drawn. */
    void nextEnd(boolean powerFailure) {
        losesPower = powerFailure;
    }

    /** Ends its connections, and refuses new ones with some other members. */
    void reject(List<SimulatedMember> others, long nanos) {
        others.stream()
                .filter(other -> other.id() != machine.id())
                .forEach(other -> machine.ports().reject(machine.id(), other.id(), nanos));
        jvm.resetConnections();
    }

    /** Takes back all that was to happen. */
    void disarm() {
        damageDue = false;
        files().before(0, () -> {});
    }

    @Override
    public Path directory() {
        return directory;
    }

    @Override
    public Node create(
            Process process,
            NodeSettings settings,
            SimulatedEngine engine,
            Function<NodeExecutors, NodeEnvironment> environment) {
        machine.ports().assign(settings.consensus().listenPort(), machine.id());
        damage = damageDue ? FlippedBit.in(directory, lane.random()) : null;
        damageDue = false;
        jvm = new Jvm(cluster.scheduler(), process, machine);
        logBytes.ifPresent(jvm::setLogBytes);
        started = new CompletableFuture<>();
        jvm.within(
                () -> {
                    var real =
                            new JRaftConsensus(
                                    settings.consensus(), PeerAccess.NONE, ConsensusObserver.NONE);
                    consensus = new CheckedConsensus(real, machine.id(), promises);
                    NodeExecutors threads =
                            NodeEnvironment.ofThisMachine(WAITING_SEARCHES_MAX, Meters.NONE, null)
                                    .executors();
                    node =
                            new Node(
                                    settings,
                                    engine.storageInFiles(),
                                    consensus,
                                    environment.apply(threads));
                });
        return node;
    }

    @Override
    public void start(Runnable start) {
        jvm.start(
                "main",
                () -> {
                    start.run();
                    started.complete(null);
                });
    }

    @Override
    public void stop(Runnable stop) {
        jvm.beginExit();
        thread("stop").execute(stop);
    }

    @Override
    public Executor thread(String name) {
        Executor thread = jvm.executor(name);
        thread.execute(started::join);
        return thread;
    }

    @Override
    public boolean hasCaused(Throwable failure) {
        boolean caused = damage != null && failure instanceof CorruptLogException;
        if (caused) {
            cluster.scheduler().count("damage noticed");
        }
        return caused;
    }

    @Override
    public void ended() {
        if (damage != null) {
            damage.undo();
        }
        jvm.ended(losesPower == null ? lane.random().nextInt(3) > 0 : losesPower);
        losesPower = null;
        SimulatedThread.stopIfDead();
    }
}
