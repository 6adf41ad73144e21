package io.metastore.cli.bench.report;

/** Converts latencies from nanoseconds to milliseconds. */
public final class Millis {
    private static final double NANOS = 1e6;

    private Millis() {}

    public static double of(double nanos) {
        return nanos / NANOS;
    }
}
