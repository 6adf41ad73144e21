package io.metastore.events;

import io.metastore.log.LogLine;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * The latest lines that {@linkplain LogLine#event name an event}. Each kind has its own limit, so
 * that a compaction every five minutes does not push out last night's election. Any thread.
 */
public final class Timeline {
    /** The lines that are kept of each kind. */
    public static final int EVENTS_PER_KIND_MAX = 50;

    /** Keeps nothing. */
    public static final Timeline OFF = new Timeline(() -> 0, 0);

    public record Entry(long unixMillis, String kind, LogLine line) {}

    private final LongSupplier wallMillis;
    private final int eventsPerKindMax;
    private final Map<String, Deque<Entry>> kinds = new TreeMap<>();

    public Timeline(LongSupplier wallMillis) {
        this(wallMillis, EVENTS_PER_KIND_MAX);
    }

    private Timeline(LongSupplier wallMillis, int eventsPerKindMax) {
        this.wallMillis = wallMillis;
        this.eventsPerKindMax = eventsPerKindMax;
    }

    /** Ignores a line that names no event, such as the reminder of a problem. */
    public synchronized void add(LogLine line) {
        if (line.facts().get(LogLine.EVENT) instanceof String kind) {
            Deque<Entry> entries = kinds.computeIfAbsent(kind, first -> new ArrayDeque<>());
            entries.addLast(new Entry(wallMillis.getAsLong(), kind, line));
            if (entries.size() > eventsPerKindMax) {
                entries.removeFirst();
            }
        }
    }

    /** Kind by kind, the oldest first. */
    public synchronized List<Entry> entries() {
        return kinds.values().stream().flatMap(Deque::stream).toList();
    }
}
