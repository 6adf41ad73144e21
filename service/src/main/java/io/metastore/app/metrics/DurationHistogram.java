package io.metastore.app.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.CountAtBucket;
import io.micrometer.core.instrument.distribution.HistogramSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Durations by size, in the classes that etcd's dashboards expect. Takes nanoseconds, so that what
 * is measured need not know who counts. Any thread.
 */
public final class DurationHistogram implements LongConsumer {
    /** Upper bounds of the classes, ascending. */
    public record Buckets(List<Duration> bounds) {
        /** From 1 ms to 8.192 s: for what waits for a disk or the network. */
        public static final Buckets MILLIS = new Buckets(Duration.ofMillis(1), 14);

        /** From 10 ms to 655.36 s: for what writes the whole store. */
        public static final Buckets SNAPSHOTS = new Buckets(Duration.ofMillis(10), 17);

        /** From 0.1 s to 409.6 s: for what goes over the whole store. */
        public static final Buckets TENTHS_OF_SECONDS = new Buckets(Duration.ofMillis(100), 13);

        /** From 10 ms to 163.84 s: for what reads the whole store. */
        public static final Buckets HUNDREDTHS_OF_SECONDS = new Buckets(Duration.ofMillis(10), 15);

        /** For whole calls, as Go's gRPC library has them. */
        public static final Buckets CALLS =
                new Buckets(
                        LongStream.of(5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000)
                                .mapToObj(Duration::ofMillis)
                                .toList());

        public Buckets {
            bounds = List.copyOf(bounds);
        }

        /** Bounds that double. */
        private Buckets(Duration first, int count) {
            this(IntStream.range(0, count).mapToObj(i -> first.multipliedBy(1L << i)).toList());
        }
    }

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
