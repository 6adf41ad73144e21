package io.metastore.cli.bench.report;

import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * The results of one kind of request.
 *
 * @param nanos duration of the measurement
 * @param latencies latencies of successful requests in nanoseconds
 */
public record SeriesResult(
        String name, long nanos, Histogram latencies, List<FailureCount> failures) {
    private static final double NANOS_PER_SECOND = 1e9;

    public long succeeded() {
        return latencies.getTotalCount();
    }

    long failed() {
        return failures.stream().mapToLong(FailureCount::count).sum();
    }

    public double seconds() {
        return nanos / NANOS_PER_SECOND;
    }

    /** Successful requests per second. */
    public double perSecond() {
        return nanos <= 0 ? 0 : succeeded() / seconds();
    }

    /** Latency statistics in the order of the report. */
    List<Statistic> statistics() {
        return List.of(
                new Statistic("mean", "meanMillis", succeeded() == 0 ? null : meanMillis()),
                percentile("P50", "p50Millis", 50),
                percentile("P95", "p95Millis", 95),
                percentile("P99", "p99Millis", 99),
                percentile("P99.9", "p999Millis", 99.9),
                percentile("max", "maxMillis", 100));
    }

    private Statistic percentile(String label, String field, double percentile) {
        return new Statistic(label, field, succeeded() == 0 ? null : millis(percentile));
    }

    private double meanMillis() {
        return Millis.of(latencies.getMean());
    }

    /** Returns a percentile. Requires at least one success. */
    public double millis(double percentile) {
        return Millis.of(latencies.getValueAtPercentile(percentile));
    }
}
