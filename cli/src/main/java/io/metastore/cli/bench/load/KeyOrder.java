package io.metastore.cli.bench.load;

import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;

/** Chooses key numbers, either in order or at random. */
public final class KeyOrder {
    private final long count;
    private final boolean sequential;
    private final AtomicLong next = new AtomicLong();

    public KeyOrder(long count, boolean sequential) {
        this.count = count;
        this.sequential = sequential;
    }

    /** Returns the next number. All clients share one sequence. */
    long next(SplittableRandom random) {
        return sequential ? next.getAndIncrement() % count : random.nextLong(count);
    }
}
