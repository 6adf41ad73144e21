package io.metastore.tests.robustness.nemesis;

import io.metastore.tests.cluster.Network;
import io.metastore.tests.robustness.load.Members;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Causes random faults one after the other, on its own thread. */
public final class Nemesis implements AutoCloseable {
    private final List<Fault> faults;
    private final Duration restMax;
    private final Stage stage;
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final CompletableFuture<Void> work;

    /**
     * Starts immediately.
     *
     * @param title the name in the output
     * @param restMax the longest pause between two faults
     */
    public Nemesis(Settings settings, String title, Duration restMax, Fault... faults) {
        this.faults = List.of(faults);
        this.restMax = restMax;
        this.stage =
                new Stage(
                        settings.members(),
                        settings.network(),
                        new Random(settings.seed() ^ title.hashCode()),
                        title);
        this.work = CompletableFuture.runAsync(this::work, thread);
    }

    /** The cluster, and the source of random choices. */
    public record Settings(Members members, Supplier<Network> network, long seed) {}

    private void work() {
        while (!stage.isOver()) {
            stage.pauseUpTo(restMax);
            if (!stage.isOver()) {
                faults.get(stage.random().nextInt(faults.size())).strike(stage);
            }
        }
    }

    /** Whether the thread has ended. Before {@link #close()}, this is a failure. */
    public boolean hasFailed() {
        return work.isCompletedExceptionally();
    }

    /** Waits for the end of the current fault. */
    @Override
    public void close() {
        stage.end();
        thread.shutdown();
        work.join();
    }
}
