package io.metastore.cli.bench.report;

import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;

/** A histogram of latencies with the limits 1, 2, 5, 10, 20, 50 and so on. */
final class LatencyBins {
    private static final long[] STEPS = {1, 2, 5};
    private static final int DECADE = 10;

    /**
     * A bar of the histogram.
     *
     * @param upToMillis its upper limit; the lower limit is that of the previous bar
     */
    record Bin(double upToMillis, long count) {}

    private LatencyBins() {}

    static List<Bin> of(Histogram latencies) {
        List<Bin> bins = new ArrayList<>();
        long count = 0;
        int step = 0;
        for (HistogramIterationValue value : latencies.recordedValues()) {
            while (value.getValueIteratedTo() > end(step)) {
                add(bins, step, count);
                count = 0;
                step++;
            }
            count += value.getCountAddedInThisIterationStep();
        }
        if (count > 0) {
            add(bins, step, count);
        }
        return bins;
    }

    private static void add(List<Bin> bins, int step, long count) {
        // Omit empty bars before the first latency.
        if (count > 0 || !bins.isEmpty()) {
            bins.add(new Bin(Millis.of(end(step)), count));
        }
    }

    private static long end(int step) {
        long end = STEPS[step % STEPS.length];
        for (int i = 0; i < step / STEPS.length; i++) {
            end *= DECADE;
        }
        return end;
    }
}
