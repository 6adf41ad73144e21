package io.metastore.engine.rocksdb;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Slows down a flush that the engine asks for, and the merges that it causes, so that requests keep
 * the processor and the disk. Writers would be stopped if RocksDB's threads fell behind, so these
 * have their full rate at all other times (ADR 0008). Any thread.
 */
final class WritePace {
    /** More than RocksDB's two threads can write. */
    static final long FULL_BYTES_PER_SECOND = 2L << 30;

    /** Short, because what a period at the full rate leaves unused is not paced. */
    static final long REFILL_MICROS = 1000;

    static final long BYTES_PER_SECOND_MIN = 8L << 20;

    /** How long merges are slow after a flush has begun. */
    static final long MERGE_MILLIS = 8000;

    /** The longest flush for which a client may be waiting, as at the end of a compaction. */
    static final long AWAITED_MILLIS_MAX = 2000;

    /** The longest flush for a snapshot. A member that stops waits for it. */
    static final long SNAPSHOT_MILLIS_MAX = 4000;

    /** With flushes closer together, so many files would wait for merges that writers stop. */
    private static final long DISTANCE_MILLIS_MIN = 1000;

    /** A flush takes at most this fraction of the time since the one before. */
    private static final int TIME_FRACTION = 5;

    private final LongConsumer rate;
    private final long bufferBytes;
    private final LongSupplier nanoTime;
    private final Executor later;

    private long flushedNanos;
    private long committedBytes;
    private int flushes;
    private int waitsForMerges;
    private boolean slow;
    private boolean off;

    /**
     * @param rate sets the bytes per second of RocksDB's threads. Not called after {@link #turnOff}
     * @param bufferBytes the size of the smallest write buffer
     * @param later runs a task after {@link #MERGE_MILLIS}
     */
    WritePace(LongConsumer rate, long bufferBytes, LongSupplier nanoTime, Executor later) {
        this.rate = rate;
        this.bufferBytes = bufferBytes;
        this.nanoTime = nanoTime;
        this.later = later;
        this.flushedNanos = nanoTime.getAsLong();
    }

    /**
     * @param bufferedBytes what the write buffers hold
     * @param merging whether a merge is still running, which must not be held up further
     * @param millisMax how long the flush may take
     */
    void run(long bufferedBytes, boolean merging, long millisMax, Runnable flush) {
        begin(bufferedBytes, merging, millisMax);
        try {
            flush.run();
        } finally {
            endFlush();
        }
    }

    private synchronized void begin(long bufferedBytes, boolean merging, long millisMax) {
        flushes++;
        long sinceMillis = TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - flushedNanos);
        flushedNanos = nanoTime.getAsLong();
        if (off || sinceMillis < DISTANCE_MILLIS_MIN) {
            hurry();
            return;
        }
        long millis = 1 + Math.min(millisMax, sinceMillis / TIME_FRACTION);
        long wanted = Math.max(BYTES_PER_SECOND_MIN, bufferedBytes * 1000 / millis);
        rate.accept(Math.min(FULL_BYTES_PER_SECOND, wanted));
        slow = true;
        committedBytes = 0;
        if (!merging) {
            waitsForMerges++;
            later.execute(this::endMerges);
        }
    }

    private synchronized void endFlush() {
        if (--flushes + waitsForMerges == 0) {
            hurry();
        }
    }

    private synchronized void endMerges() {
        if (--waitsForMerges + flushes == 0) {
            hurry();
        }
    }

    /** Writes that may have filled a buffer need the full rate. */
    synchronized void committed(long bytes) {
        committedBytes += bytes;
        if (committedBytes >= bufferBytes) {
            hurry();
        }
    }

    /** Sets the full rate for good. */
    synchronized void turnOff() {
        off = true;
        hurry();
    }

    /** Sets the full rate until the next flush. */
    synchronized void hurry() {
        if (slow) {
            slow = false;
            rate.accept(FULL_BYTES_PER_SECOND);
        }
    }
}
