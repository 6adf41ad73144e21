package io.metastore.node.maintenance;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Remembers which revision was current at what time. Versions of keys do not contain the time, and
 * this member only knows it since its start, for at least a day. Any thread.
 */
public final class RevisionTimes {
    /** How often the revision is read. */
    public static final long TICK_MILLIS = 10_000;

    /** A day with writes between all ticks. Older samples are forgotten. */
    static final int SAMPLES_MAX = 8_640;

    private record Sample(long nanos, long revision) {}

    private final LongSupplier revision;
    private final LongSupplier nanoTime;

    /** The oldest first. Guarded by this object. */
    private final Deque<Sample> samples = new ArrayDeque<>();

    public RevisionTimes(LongSupplier revision, LongSupplier nanoTime) {
        this.revision = revision;
        this.nanoTime = nanoTime;
    }

    /** Reads the current revision. The first call must follow the recovery of the state. */
    public synchronized void sample() {
        long current = revision.getAsLong();
        if (!samples.isEmpty() && samples.getLast().revision() == current) {
            return;
        }
        samples.addLast(new Sample(nanoTime.getAsLong(), current));
        if (samples.size() > SAMPLES_MAX) {
            samples.removeFirst();
        }
    }

    /**
     * A revision that was current some time ago. Changes after that time have later revisions, and
     * so may changes of the last {@link #TICK_MILLIS} before it.
     *
     * @return nothing if this member does not know it
     */
    public synchronized OptionalLong ago(long nanos) {
        long now = nanoTime.getAsLong();
        for (Iterator<Sample> newest = samples.descendingIterator(); newest.hasNext(); ) {
            Sample sample = newest.next();
            if (now - sample.nanos() >= nanos) {
                return OptionalLong.of(sample.revision());
            }
        }
        return OptionalLong.empty();
    }
}
