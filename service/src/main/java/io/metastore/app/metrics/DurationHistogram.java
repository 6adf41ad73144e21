package io.metastore.app.metrics;

import io.metastore.metrics.Buckets;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.CountAtBucket;
import io.micrometer.core.instrument.distribution.HistogramSnapshot;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/**
 * Durations by size, in the classes that etcd's dashboards expect. Takes nanoseconds, so that what
 * is measured need not know who counts. Any thread.
 */
public final class DurationHistogram implements LongConsumer {
    private final Timer timer;

    /**
     * @param name as it is scraped, ending in {@code _seconds}
     * @param labels names and values by turns
     */
    public DurationHistogram(
            MeterRegistry registry, String name, String help, Buckets buckets, String... labels) {
        if (!name.endsWith("_seconds")) {
            throw new IllegalArgumentException("name=" + name);
        }
        timer =
                Timer.builder(name)
                        .description(help)
                        .tags(labels)
                        .serviceLevelObjectives(buckets.bounds().toArray(Duration[]::new))
                        .register(registry);
    }

    /** Adds how many durations have not exceeded each bound, and behind them the number of all. */
    void addCountsTo(long[] counts) {
        HistogramSnapshot snapshot = timer.takeSnapshot();
        CountAtBucket[] buckets = snapshot.histogramCounts();
        for (int i = 0; i < Math.min(buckets.length, counts.length - 1); i++) {
            counts[i] += (long) buckets[i].count();
        }
        // A duration that is being recorded may be in its class already, and not yet in the count.
        counts[counts.length - 1] +=
                Math.max(snapshot.count(), (long) buckets[buckets.length - 1].count());
    }

    @Override
    public void accept(long nanos) {
        timer.record(nanos, TimeUnit.NANOSECONDS);
    }
}
