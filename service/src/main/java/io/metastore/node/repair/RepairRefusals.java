package io.metastore.node.repair;

import io.metastore.log.LogLine;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Logs why members are not repaired: each new reason at once, and then once a minute. Any thread.
 */
final class RepairRefusals {
    static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Longer than a member waits between two requests. */
    static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private record Logged(String kind, long nanos) {}

    private final Consumer<LogLine> log;
    private final LongSupplier nanoTime;
    private final Map<Long, Logged> logged = new HashMap<>();
    private @Nullable Long lastNanos;
    private String last = "";

    RepairRefusals(Consumer<LogLine> log, LongSupplier nanoTime) {
        this.log = log;
        this.nanoTime = nanoTime;
    }

    /**
     * @param memberId 0 if it is unclear which member is wrong
     */
    synchronized void refused(long memberId, String obstacle) {
        long now = nanoTime.getAsLong();
        lastNanos = now;
        String what = memberId == 0 ? "the cluster" : "member " + Long.toHexString(memberId);
        last = "cannot repair %s: %s".formatted(what, obstacle);
        logged.values().removeIf(line -> now - line.nanos() >= REPEAT_NANOS);
        // The free space changes all the time.
        String kind = obstacle.replaceAll("[0-9]+ MiB", "");
        Logged before = logged.get(memberId);
        if (before == null || !before.kind().equals(kind)) {
            logged.put(memberId, new Logged(kind, now));
            log.accept(LogLine.warn(last).fact("member-id", Long.toHexString(memberId)));
        }
    }

    synchronized void repaired() {
        lastNanos = null;
    }

    /** The last refusal; empty unless it is recent. */
    synchronized String recent() {
        return isRecent() ? last : "";
    }

    synchronized boolean isRecent() {
        return lastNanos != null && nanoTime.getAsLong() - lastNanos < RECENT_NANOS;
    }
}
