package io.metastore.copy.agent;

import io.metastore.continuous.Catalog;
import io.metastore.continuous.Location;
import io.metastore.copy.AgentLog;
import io.metastore.copy.Platform;
import io.metastore.feed.Base;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Deletes what is too old. It needs no room in the location, so it also frees a full one. */
final class Retention implements AutoCloseable {
    private static final long PAUSE_MILLIS_MAX = 30 * 60_000;

    /** While the location takes no segments. */
    private static final long URGENT_MILLIS = 10_000;

    private final Platform platform;
    private final Location location;
    private final AgentSettings settings;
    private final AgentLog log;
    private final AtomicLong oldest = new AtomicLong();
    private @Nullable CompletableFuture<?> running;
    private long startedMillis;

    Retention(Platform platform, Location location, AgentSettings settings, AgentLog log) {
        this.platform = platform;
        this.location = location;
        this.settings = settings;
        this.log = log;
    }

    /** The segments before this one are given up. Any thread. */
    long oldest() {
        return oldest.get();
    }

    /**
     * Starts a thread for what is due. Called by one thread.
     *
     * @param waitingMillis how much time the segments in the spool cover
     */
    void advance(boolean urgent, long waitingMillis) {
        long pause =
                Math.min(
                        urgent ? URGENT_MILLIS : PAUSE_MILLIS_MAX, settings.baseEvery().toMillis());
        if (running == null
                || (running.isDone() && platform.steadyMillis() - startedMillis >= pause)) {
            startedMillis = platform.steadyMillis();
            running = platform.start("backup-retention", () -> prune(waitingMillis));
        }
    }

    /** Returns whether it has succeeded. Any thread. */
    boolean prune(long waitingMillis) {
        try {
            Optional<Base> first =
                    Catalog.read(location).oldestNeeded(settings.keep().toMillis() - waitingMillis);
            if (first.isPresent()) {
                location.keepFrom(first.get());
                oldest.accumulateAndGet(first.get().getFirstSegment(), Math::max);
            }
            return true;
        } catch (IOException | RuntimeException e) {
            log.failed("delete old files", e);
            return false;
        }
    }

    @Override
    public void close() {
        if (running != null) {
            running.cancel(true);
        }
    }
}
