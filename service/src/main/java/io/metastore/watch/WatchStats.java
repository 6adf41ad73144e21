package io.metastore.watch;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** Counters for metrics. Any thread may read them. */
public final class WatchStats {
    private final AtomicLong watchers = new AtomicLong();
    private final AtomicLong streams = new AtomicLong();
    private final AtomicLong slowWatchers = new AtomicLong();
    private final AtomicLong pendingEvents = new AtomicLong();
    private final AtomicLong events = new AtomicLong();

    private final LongAdder refusals = new LongAdder();

    WatchStats() {}

    /** Current watchers. */
    public long watchers() {
        return watchers.get();
    }

    /** Open streams. */
    public long streams() {
        return streams.get();
    }

    /** Watchers that read history instead of live events. */
    public long slowWatchers() {
        return slowWatchers.get();
    }

    /** Events in the buffers of streams. */
    public long pendingEvents() {
        return pendingEvents.get();
    }

    /** Events passed to streams since the start, counted once per watcher. */
    public long eventsTotal() {
        return events.get();
    }

    /** Watchers refused because there were too many, or canceled for the size of their events. */
    public long refusals() {
        return refusals.sum();
    }

    void refused() {
        refusals.increment();
    }

    void addWatchers(long delta) {
        watchers.addAndGet(delta);
    }

    void addStreams(long delta) {
        streams.addAndGet(delta);
    }

    void addSlowWatchers(long delta) {
        slowWatchers.addAndGet(delta);
    }

    void eventsQueued(long count) {
        pendingEvents.addAndGet(count);
        events.addAndGet(count);
    }

    void eventsSettled(long count) {
        pendingEvents.addAndGet(-count);
    }
}
