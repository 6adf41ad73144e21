package io.metastore.node.runtime;

import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * A histogram of durations whose bucket bounds double. Two additions for each duration make it
 * cheap enough for every request. Any thread.
 */
public final class DurationCounts {
    private final long firstNanos;
    private final LongAdder[] counts;
    private final LongAdder totalNanos = new LongAdder();

    /**
     * @param firstNanos the smallest upper bound
     * @param bounds number of upper bounds; longer durations share one more bucket
     */
    public DurationCounts(long firstNanos, int bounds) {
        this.firstNanos = firstNanos;
        this.counts = Stream.generate(LongAdder::new).limit(bounds + 1L).toArray(LongAdder[]::new);
    }

    public void add(long nanos) {
        long firsts = Math.max(0, nanos - 1) / firstNanos;
        int doublings = Long.SIZE - Long.numberOfLeadingZeros(firsts);
        counts[Math.min(doublings, counts.length - 1)].increment();
        totalNanos.add(nanos);
    }

    /** The upper bounds, ascending. */
    public long[] boundsNanos() {
        long[] bounds = new long[counts.length - 1];
        for (int i = 0; i < bounds.length; i++) {
            bounds[i] = firstNanos << i;
        }
        return bounds;
    }

    /** The count of each bucket. The last bucket has no upper bound. */
    public long[] counts() {
        return Stream.of(counts).mapToLong(LongAdder::sum).toArray();
    }

    /** Empties the buckets. Returns the bound that a part of them did not exceed, or 0. */
    public long drain(double part) {
        long[] taken = Stream.of(counts).mapToLong(LongAdder::sumThenReset).toArray();
        Arrays.parallelPrefix(taken, Long::sum);
        long all = taken[taken.length - 1];
        long doublings = Arrays.stream(taken).filter(within -> within < part * all).count();
        return all == 0 ? 0 : firstNanos << doublings;
    }

    public long totalNanos() {
        return totalNanos.sum();
    }
}
