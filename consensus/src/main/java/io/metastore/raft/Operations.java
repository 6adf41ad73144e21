package io.metastore.raft;

import java.util.concurrent.atomic.AtomicLong;

/** Numbers operations that run one after the other, for {@link Activity}. Any thread reads. */
public final class Operations {
    /** Odd while an operation is in progress. */
    private final AtomicLong steps = new AtomicLong();

    /** Begins an operation, which also ends the one before. */
    public void begin() {
        steps.lazySet((steps.get() + 1) | 1);
    }

    public void end() {
        steps.lazySet((steps.get() + 1) & ~1L);
    }

    /** The number of the operation in progress; 0 if there is none. */
    public long current() {
        long step = steps.get();
        return step % 2 == 1 ? step : 0;
    }
}
