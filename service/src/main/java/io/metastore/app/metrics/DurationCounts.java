package io.metastore.app.metrics;

import io.metastore.metrics.Buckets;
import org.jspecify.annotations.Nullable;

/** What some histograms had counted at one time. Their bounds double from one millisecond on. */
final class DurationCounts {
    private static final int BOUNDS = Buckets.MILLIS.bounds().size();

    /** How many durations have not exceeded each bound, and behind them the number of all. */
    private final long[] counts = new long[BOUNDS + 1];

    DurationCounts(Iterable<DurationHistogram> histograms) {
        histograms.forEach(histogram -> histogram.addCountsTo(counts));
    }

    /**
     * The bound in milliseconds that a part of the durations since an earlier time did not exceed;
     * null if there are none. Durations beyond the last bound count as twice as much.
     */
    @Nullable Integer quantileSince(DurationCounts earlier, double part) {
        long all = counts[BOUNDS] - earlier.counts[BOUNDS];
        int bound = 0;
        while (bound < BOUNDS && counts[bound] - earlier.counts[bound] < part * all) {
            bound++;
        }
        return all > 0 ? 1 << bound : null;
    }
}
