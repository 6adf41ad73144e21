package io.metastore.cli.tool.feed;

import io.metastore.continuous.Catalog;
import io.metastore.continuous.Location;
import io.metastore.feed.SegmentHeader;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Deletes what is too old, in a thread of its own. First a stored segment must say what is given
 * up, so that a reader can tell it from what is missing. Called by one thread.
 */
final class Retention implements AutoCloseable {
    private static final long PAUSE_MILLIS_MAX = TimeUnit.MINUTES.toMillis(30);

    private final Location location;
    private final AgentSettings settings;
    private final AgentStatus status;
    private volatile long oldest;
    private volatile long deletedBefore;
    private Thread thread = new Thread(() -> {});
    private long dueMillis;
    private long deletionTried;

    Retention(Location location, AgentSettings settings, AgentStatus status) {
        this.location = location;
        this.settings = settings;
        this.status = status;
    }

    /** Starts what is due, and returns the oldest segment that is needed, as far as it is known. */
    long advance(SegmentHeader stored) {
        long now = stored.getLastMark().getTimeMillis();
        if (stored.hasBase()
                && !thread.isAlive()
                && (now >= dueMillis || stored.getOldestSegment() > deletionTried)) {
            dueMillis = now + Math.min(PAUSE_MILLIS_MAX, settings.baseEvery().toMillis());
            deletionTried = stored.getOldestSegment();
            thread = new Thread(() -> run(stored.getOldestSegment(), now), "backup-retention");
            thread.setDaemon(true);
            thread.start();
        }
        return oldest;
    }

    private void run(long givenUp, long nowMillis) {
        try {
            if (givenUp > Math.max(1, deletedBefore)) {
                location.deleteBefore(givenUp);
                deletedBefore = givenUp;
            }
            oldest = Catalog.read(location).firstSegmentFor(nowMillis - settings.keep().toMillis());
        } catch (IOException | RuntimeException e) {
            status.failed("delete old files", e);
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
