package io.metastore.metrics;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The upper bounds of a histogram's classes, ascending, as etcd's dashboards expect them. */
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
