package io.metastore.node;

import io.metastore.engine.Engine;
import io.metastore.jdk.Background;
import io.metastore.node.disk.DataDisks;
import io.metastore.node.disk.Footprint;
import io.metastore.node.disk.StoredData;
import io.metastore.raft.LogDrop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Joins the engine, the log and the snapshots of a node into what its disk holds. */
final class MemberFiles implements StoredData {
    /** Without a majority, the log is dropped all the same. */
    private static final long ENTRY_MILLIS_MAX = 1000;

    private final Node node;
    private final boolean linked;

    MemberFiles(Node node) {
        this.node = node;
        linked =
                DataDisks.areTogether(
                        node.settings.consensus().directory(), node.settings.stateDirectory());
    }

    @Override
    public Footprint footprint() {
        Engine engine = node.stores.engine();
        return node.stores.storage().writesWholeState()
                ? Footprint.ofMemory(engine, node.directories())
                : Footprint.ofDatabase(engine, node.directories(), linked);
    }

    @Override
    public void count() {
        node.directories().refresh();
    }

    @Override
    public boolean isBeingRewritten() {
        return node.snapshots.isWriting() || node.stores.engine().isMerging();
    }

    @Override
    public void fitMergesToDisk() {
        node.stores.engine().fitMergesToDisk();
    }

    @Override
    public CompletionStage<Void> flush() {
        return CompletableFuture.runAsync(
                node.stores.engine()::flush, node.environment.executors().snapshots());
    }

    /**
     * Compactions and merges shrink the data long after their entry, but Raft takes only one
     * snapshot at an index. So an entry that changes nothing comes first.
     */
    @Override
    public CompletionStage<Void> dropLog(LogDrop how) {
        if (how == LogDrop.UP_TO_LAST_SNAPSHOT) {
            return node.consensus.dropLog(how);
        }
        var advanced = new CompletableFuture<Void>();
        var unused =
                node.tenant()
                        .guards()
                        .alarms()
                        .listThroughLog()
                        // The response comes before Raft counts the entry as applied.
                        .thenCompose(listed -> node.consensus.readBarrier())
                        .whenComplete((index, failure) -> advanced.complete(null))
                        .whenComplete(Background::reportError);
        node.environment.timer().after(ENTRY_MILLIS_MAX, () -> advanced.complete(null));
        return advanced.thenComposeAsync(
                done -> node.consensus.dropLog(how), node.environment.background());
    }
}
