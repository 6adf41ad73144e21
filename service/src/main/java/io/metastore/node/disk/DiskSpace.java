package io.metastore.node.disk;

import io.metastore.log.LogLine;
import io.metastore.metrics.Meters;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;

/**
 * Compares the free space on the disk of the data directory with a reserve. The reserve is for what
 * has been accepted already: flushes of the log, snapshots in progress and the engine's own
 * rewriting.
 *
 * <p>The free space is read once a second. In between, written bytes are subtracted by estimate, so
 * that a burst cannot use up the reserve unnoticed. Any thread.
 */
public final class DiskSpace {
    /** Which requests the free space allows. */
    public enum Level {
        /** All requests. */
        ENOUGH,
        /** Only requests that add nothing to the state. */
        LOW,
        /** No requests that are written to the log. */
        EXHAUSTED
    }

    /** The default reserve, unless the disk is small. */
    static final long RESERVE_BYTES_MAX = 512L << 20;

    /** The default reserve is at most this fraction of the disk. */
    static final int RESERVE_FRACTION = 20;

    /** Below this fraction of the reserve, the space is exhausted. */
    static final int EXHAUSTED_FRACTION = 4;

    /** Writes are accepted again when this fraction of the reserve is free on top of it. */
    static final int BACK_FRACTION = 8;

    /**
     * Each proposed byte is written to the log, again when the log is flushed, and by the engine.
     */
    static final int WRITES_PER_BYTE = 3;

    private static final Logger LOG = Logger.getLogger(DiskSpace.class);

    private final LongSupplier usableBytes;
    private final long reserveBytes;

    private long lastUsableBytes;
    private long estimatedBytes;
    private volatile Level level = Level.ENOUGH;

    /**
     * @param usableBytes asks the disk for its free space
     * @param totalBytes size of the disk
     * @param reserveBytes the reserve; 0 for none, empty for the default
     */
    public DiskSpace(LongSupplier usableBytes, long totalBytes, OptionalLong reserveBytes) {
        this.usableBytes = usableBytes;
        this.reserveBytes =
                reserveBytes.orElse(Math.min(RESERVE_BYTES_MAX, totalBytes / RESERVE_FRACTION));
        refresh();
    }

    public void measure(Meters meters) {
        meters.gauge("metastore_disk_free_bytes", "Free space on the data disk.", this::freeBytes);
        meters.gauge(
                "metastore_disk_reserve_bytes",
                "Free space below which writes are rejected.",
                this::reserveBytes);
        meters.gauge(
                "metastore_disk_level",
                "0: enough space, 1: writes are rejected, 2: only reads and keepalives are accepted.",
                () -> level().ordinal());
    }

    public Level level() {
        return level;
    }

    /** Whether the free space allows all requests. */
    public boolean hasRoom() {
        return level() == Level.ENOUGH;
    }

    public long reserveBytes() {
        return reserveBytes;
    }

    /** The free space when the disk was asked last. */
    public synchronized long freeBytes() {
        return lastUsableBytes;
    }

    /** Asks the disk, and may wait for it. */
    public void refresh() {
        long usable = usableBytes.getAsLong();
        synchronized (this) {
            lastUsableBytes = usable;
            estimatedBytes = usable;
            judge();
        }
    }

    /** Subtracts an entry that was appended to the log. */
    public synchronized void appended(long entryBytes) {
        estimatedBytes -= WRITES_PER_BYTE * entryBytes;
        judge();
    }

    /** After a shortage, needs a little more than the reserve, so that the level does not flap. */
    private long neededBytes() {
        return level == Level.ENOUGH ? reserveBytes : reserveBytes + reserveBytes / BACK_FRACTION;
    }

    private void judge() {
        if (reserveBytes == 0) {
            return;
        }
        Level now = Level.ENOUGH;
        if (estimatedBytes < reserveBytes / EXHAUSTED_FRACTION) {
            now = Level.EXHAUSTED;
        } else if (estimatedBytes < neededBytes()) {
            now = Level.LOW;
        }
        Level before = level;
        if (now == before) {
            return;
        }
        level = now;
        boolean worse = now.compareTo(before) > 0;
        String text =
                "%s: %d MiB free, the reserve is %d MiB; %s"
                        .formatted(
                                worse ? "the disk is almost full" : "the disk has room again",
                                estimatedBytes >> 20,
                                reserveBytes >> 20,
                                switch (now) {
                                    case ENOUGH -> "writes are accepted again";
                                    case LOW -> "only requests that add no data are accepted";
                                    case EXHAUSTED -> "no writes are accepted";
                                });
        (worse ? LogLine.error(text) : LogLine.info(text))
                .fact("free-bytes", estimatedBytes)
                .fact("reserve-bytes", reserveBytes)
                .to(LOG);
    }
}
