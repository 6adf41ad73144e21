package io.metastore.app.metrics;

import io.metastore.node.Node;
import io.metastore.node.Tenant;
import io.metastore.node.maintenance.RecentActivity.Sample;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Turns the counters of this member into the figures since the last call or its creation. One
 * thread.
 */
public final class FigureSampler implements Supplier<Sample> {
    private static final double QUANTILE = 0.99;

    private final Node node;
    private final NodeHistograms histograms;
    private final LongSupplier connections;
    private final Quantile responses = new Quantile();
    private final Quantile syncs = new Quantile();
    private long lastNanos = System.nanoTime();
    private long lastWrites;
    private long lastReads;

    public FigureSampler(Node node, NodeHistograms histograms, LongSupplier connections) {
        this.node = node;
        this.histograms = histograms;
        this.connections = connections;
        lastWrites = node.stats().puts() + node.stats().deletes();
    }

    @Override
    public Sample get() {
        long nanos = System.nanoTime();
        float seconds = Math.max(1, nanos - lastNanos) / 1e9f;
        long writes = node.stats().puts() + node.stats().deletes();
        long reads = node.stats().ranges();

        var sample =
                new Sample(
                        System.currentTimeMillis(),
                        (writes - lastWrites) / seconds,
                        (reads - lastReads) / seconds,
                        responses.next(histograms.requests()),
                        syncs.next(List.of(histograms.walFsync())),
                        node.tenants().sum(one -> one.watches().stats().watchers()),
                        node.tenants().sum(Tenant::leaseCount),
                        connections.getAsLong(),
                        node.tenant().sizeBytes());
        lastNanos = nanos;
        lastWrites = writes;
        lastReads = reads;
        return sample;
    }

    /** Tells what 99 % of the durations since its last call did not exceed. */
    static final class Quantile {
        private DurationCounts before = new DurationCounts(List.of());

        @Nullable Integer next(Iterable<DurationHistogram> histograms) {
            DurationCounts old = before;
            before = new DurationCounts(histograms);
            return before.quantileSince(old, QUANTILE);
        }
    }
}
