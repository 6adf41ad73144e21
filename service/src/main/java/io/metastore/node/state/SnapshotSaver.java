package io.metastore.node.state;

import io.metastore.engine.SnapshotWriter;
import io.metastore.metrics.Buckets;
import io.metastore.metrics.Meters;
import io.metastore.node.runtime.NodeEnvironment;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;

/** Writes the Raft snapshots of the state, on a thread of their own. */
public final class SnapshotSaver {
    private final SnapshotWriter snapshots;
    private final NodeEnvironment environment;
    private final LongConsumer durations;
    private volatile boolean writing;

    public SnapshotSaver(SnapshotWriter snapshots, NodeEnvironment environment) {
        this.snapshots = snapshots;
        this.environment = environment;
        durations = durations(environment.meters());
    }

    /** Backups count as snapshots, as in etcd. */
    public static LongConsumer durations(Meters meters) {
        return meters.durations(
                "etcd_disk_backend_snapshot_duration_seconds",
                "Duration of writing a snapshot.",
                Buckets.SNAPSHOTS);
    }

    /** Captures the state now and completes when it has been written. Apply thread. */
    CompletionStage<Void> save(Path directory) {
        Runnable writing = snapshots.begin(directory);
        return CompletableFuture.runAsync(
                () -> write(writing), environment.executors().snapshots());
    }

    /** Whether a snapshot is being written. Any thread. */
    public boolean isWriting() {
        return writing;
    }

    private void write(Runnable writer) {
        long startNanos = environment.nanoTime().getAsLong();
        writing = true;
        try {
            writer.run();
        } finally {
            writing = false;
        }
        durations.accept(environment.nanoTime().getAsLong() - startNanos);
    }
}
