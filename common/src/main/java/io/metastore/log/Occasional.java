package io.metastore.log;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Lets something be logged at once, and then only after each pause. Any thread. */
public final class Occasional {
    private final long pauseNanos;
    private final LongSupplier nanoTime;
    private final AtomicLong lastNanos;

    public Occasional(Duration pause, LongSupplier nanoTime) {
        this.pauseNanos = pause.toNanos();
        this.nanoTime = nanoTime;
        this.lastNanos = new AtomicLong(nanoTime.getAsLong() - pauseNanos);
    }

    /** Whether a line may be logged now. If so, the next one has to wait. */
    public boolean takeTurn() {
        long now = nanoTime.getAsLong();
        long last = lastNanos.get();
        return now - last >= pauseNanos && lastNanos.compareAndSet(last, now);
    }
}
