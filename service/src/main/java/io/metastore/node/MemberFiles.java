package io.metastore.node;

import io.metastore.engine.Engine;
import io.metastore.engine.StateStorage;
import io.metastore.jdk.Background;
import io.metastore.node.alarms.Alarms;
import io.metastore.node.disk.DirectoryFigures;
import io.metastore.node.disk.Footprint;
import io.metastore.node.disk.StoredData;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.state.SnapshotSaver;
import io.metastore.raft.Consensus;
import io.metastore.raft.LogDrop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Joins the engine, the log and the snapshots of a node into what its disk holds. */
final class MemberFiles implements StoredData {
    /** Without a majority, the log is dropped all the same. */
    private static final long ENTRY_MILLIS_MAX = 1000;

    /**
     * The state and its files.
     *
     * @param linked whether snapshots are on the disk of the engine, and so can share its files
     */
    record State(
            StateStorage storage,
            DirectoryFigures directories,
            SnapshotSaver snapshots,
            boolean linked) {}

    private final State state;
    private final Consensus consensus;
    private final Alarms alarms;
    private final NodeEnvironment environment;
    private final Engine engine;

    MemberFiles(State state, Consensus consensus, Alarms alarms, NodeEnvironment environment) {
        this.state = state;
        this.consensus = consensus;
        this.alarms = alarms;
        this.environment = environment;
        engine = state.storage().engine();
    }

    @Override
    public Footprint footprint() {

        return state.storage().writesWholeState()
                ? Footprint.ofMemory(engine, state.directories())
                : Footprint.ofDatabase(engine, state.directories(), state.linked());
    }

    @Override
    public void count() {
        state.directories().refresh();
    }

    @Override
    public boolean isBeingRewritten() {
        return state.snapshots().isWriting() || engine.isMerging();
    }

    @Override
    public void fitMergesToDisk() {
        engine.fitMergesToDisk();
    }

    @Override
    public CompletionStage<Void> flush() {
        return CompletableFuture.runAsync(engine::flush, environment.executors().snapshots());
    }

    /**
     * Compactions and merges shrink the data long after their entry, but Raft takes only one
     * snapshot at an index. So an entry that changes nothing comes first.
     */
    @Override
    public CompletionStage<Void> dropLog(LogDrop how) {
        if (how == LogDrop.UP_TO_LAST_SNAPSHOT) {
            return consensus.dropLog(how);
        }
        var advanced = new CompletableFuture<Void>();
        var _ =
                alarms.listThroughLog()
                        // The response comes before Raft counts the entry as applied.
                        .thenCompose(listed -> consensus.readBarrier())
                        .whenComplete((index, failure) -> advanced.complete(null))
                        .whenComplete(Background::reportError);
        environment.timer().after(ENTRY_MILLIS_MAX, () -> advanced.complete(null));
        return advanced.thenComposeAsync(done -> consensus.dropLog(how), environment.background());
    }
}
