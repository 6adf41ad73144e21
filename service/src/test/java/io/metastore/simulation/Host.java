package io.metastore.simulation;

import io.metastore.node.Node;
import io.metastore.node.NodeSettings;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.runtime.NodeExecutors;
import io.metastore.simulation.process.Process;
import io.metastore.simulation.raft.Disk;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** What one member runs on through all its runs: its consensus, its threads and its files. */
interface Host {
    /** Gives each member its host. */
    interface Factory {
        Host of(Cluster cluster, long memberId, Disk disk);
    }

    Path directory();

    /** Begins a run. The methods below concern the newest one. */
    Node create(
            Process process,
            NodeSettings settings,
            SimulatedEngine engine,
            Function<NodeExecutors, NodeEnvironment> environment);

    /** Runs the node's start, before any task of a {@link #thread}. */
    void start(Runnable start);

    /** Runs the node's stop, now or later. */
    void stop(Runnable stop);

    Executor thread(String name);

    /** Whether the host has given the member this reason to end. */
    default boolean hasCaused(Throwable failure) {
        return false;
    }

    /** The run has ended. This does not return to a thread of that run. */
    default void ended() {}
}
