package io.metastore.node.maintenance;

import io.metastore.mvcc.MvccStore;
import io.metastore.node.limits.Admission;
import io.metastore.node.replication.Proposer;
import io.metastore.node.runtime.NodeEnvironment;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/**
 * Removes old versions: moves the compact revision automatically if the settings ask for it, and
 * removes what is behind it in the background. Any thread.
 */
public final class Compaction {
    private final CompactionRunner runner;
    private final AutoCompaction automatic;

    /**
     * @param inCharge whether this member leads, and its cluster is no standby
     */
    public Compaction(
            CompactionSettings settings,
            MvccStore keys,
            BooleanSupplier inCharge,
            Proposer proposals,
            NodeEnvironment environment) {
        runner =
                new CompactionRunner(
                        keys, settings, environment.compaction(), environment.events()::failed);
        automatic =
                new AutoCompaction(
                        settings.automatic(),
                        keys::revision,
                        inCharge,
                        proposals,
                        environment.timer(),
                        environment.events().tenant());
    }

    /** Continues what the last run of the process left, and begins automatic compaction. */
    public void start() {
        automatic.start();
        runner.wake();
    }

    public void setAutomatic(AutoCompactionSettings settings) {
        automatic.change(settings);
    }

    /** The compact revision may have moved. */
    public void wake() {
        runner.wake();
    }

    public CompactionService service(Admission admission, Proposer proposals) {
        return new CompactionService(admission, proposals, runner);
    }

    /** Hurries the removal of old versions, and completes at its end. */
    public CompletionStage<Void> finished() {
        return runner.finished();
    }

    /** Hurries the removal of old versions. Returns false if there are none. */
    public boolean hurry() {
        return runner.hurry();
    }

    /** Whether old versions are being removed. */
    public boolean isRunning() {
        return runner.isRunning();
    }

    /** Versions removed since the process started. */
    public long removedVersions() {
        return runner.removedVersions();
    }
}
