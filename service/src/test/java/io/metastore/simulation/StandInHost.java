package io.metastore.simulation;

import io.metastore.node.Node;
import io.metastore.node.NodeSettings;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.runtime.NodeExecutors;
import io.metastore.simulation.process.Process;
import io.metastore.simulation.process.SimulatedExecutor;
import io.metastore.simulation.process.SimulatedThreads;
import io.metastore.simulation.raft.Disk;
import io.metastore.simulation.raft.SimulatedConsensus;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** A {@link SimulatedConsensus}, without threads and files. Each task is one step. */
final class StandInHost implements Host {
    private final Cluster cluster;
    private final long id;
    private final Disk disk;
    private Process process;
    private SimulatedConsensus consensus;

    StandInHost(Cluster cluster, long id, Disk disk) {
        this.cluster = cluster;
        this.id = id;
        this.disk = disk;
    }

    SimulatedConsensus consensus() {
        return consensus;
    }

    @Override
    public Path directory() {
        return Path.of("target", "simulation", "nothing-is-written");
    }

    @Override
    public Node create(
            Process run,
            NodeSettings settings,
            SimulatedEngine engine,
            Function<NodeExecutors, NodeEnvironment> environment) {
        process = run;
        var owner = new SimulatedConsensus.Owner(id, settings.identity().name(), disk, process);
        consensus = new SimulatedConsensus(owner, cluster.surroundings());
        var threads = new SimulatedThreads(cluster.scheduler(), process);
        return new Node(settings, engine.storage(), consensus, environment.apply(threads));
    }

    @Override
    public void start(Runnable start) {
        cluster.scheduler().lane(process, "main").after(0, "start", start);
    }

    @Override
    public void stop(Runnable stop) {
        stop.run();
    }

    @Override
    public Executor thread(String name) {
        return new SimulatedExecutor(cluster.scheduler().lane(process, name), 200_000);
    }
}
