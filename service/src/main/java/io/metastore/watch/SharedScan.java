package io.metastore.watch;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.api.mvccpb.Event.EventType;
import io.metastore.mvcc.HistoryFinder;
import io.metastore.mvcc.HistorySpans;
import io.metastore.mvcc.row.Revision;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Scans the history once for many watchers, and notes for each where its events are.
 *
 * <p>Watchers that have reached the same revision form a group. A group that reaches the next one
 * merges with it. So one sweep from the oldest revision serves all, wherever they begin, and those
 * who come too late for it share the next. Steps for the newest group keep a watcher that has
 * missed little from waiting for a sweep. One thread at a time.
 */
final class SharedScan {
    /** Events with fewer rows between them share a span, because a seek would save nothing. */
    private static final int GAP_ROWS_MAX = 4;

    /** So many bytes of a value count as another row of a step. */
    private static final int ROW_BYTES = 1024;

    /**
     * For so many steps, a sweep turns back for late comers. Without an end, they could starve
     * those ahead.
     */
    private static final int GATHERING_STEPS = 64;

    private final History history;
    private final int eventsMax;
    private final BiConsumer<Watcher, HistorySpans> found;
    private final Map<Watcher, Entry> entries = new HashMap<>();
    private final NavigableMap<Long, Group> groups = new TreeMap<>();
    private long sweepRevision;
    private long sweepEndRevision;
    private long sweepSteps;
    private long newestRevision;
    private long scannedRows;

    // These are about the step that is running.
    private long rowsLeft;
    private int spansMax;

    /**
     * Creates a scan that a watcher leaves at the end of the history, or when it has {@code
     * eventsMax} events. Then {@code found} gets their spans.
     */
    SharedScan(History history, int eventsMax, BiConsumer<Watcher, HistorySpans> found) {
        this.history = history;
        this.eventsMax = eventsMax;
        this.found = found;
    }

    void add(Watcher watcher, long fromRevision, long toRevision) {
        if (entries.isEmpty()) {
            sweepSteps = 0;
            sweepEndRevision = toRevision;
        }
        Group group = groups.computeIfAbsent(fromRevision, Group::new);
        group.toRevision = Math.max(group.toRevision, toRevision);
        newestRevision = Math.max(newestRevision, toRevision);
        var entry = new Entry(watcher, group);
        entries.put(watcher, entry);
        group.add(entry);
    }

    /** Ignores a watcher that takes no part. */
    void remove(Watcher watcher) {
        Entry entry = entries.remove(watcher);
        if (entry != null) {
            entry.group.remove(entry);
            if (entry.group.members.isEmpty()) {
                groups.remove(entry.group.revision, entry.group);
            }
        }
    }

    /** Scans about so many rows, most of them for the sweep. */
    void step(int rows, int spansPerWatcherMax) {
        spansMax = spansPerWatcherMax;
        rowsLeft = rows / 4;
        while (rowsLeft > 0 && !groups.isEmpty() && isFarAhead(groups.lastKey())) {
            advance(groups.lastEntry().getValue());
        }
        rowsLeft = (long) rows - rows / 4;
        if (sweepSteps++ < GATHERING_STEPS) {
            sweepRevision = 0;
        }
        while (rowsLeft > 0 && !groups.isEmpty()) {
            Map.Entry<Long, Group> next = groups.ceilingEntry(sweepRevision);
            if (next == null || next.getKey() > sweepEndRevision) {
                next = groups.firstEntry();
                sweepEndRevision = newestRevision;
                sweepSteps = 0;
            }
            Group group = next.getValue();
            advance(group);
            sweepRevision = group.revision;
        }
    }

    /** Whether a group would wait for the sweep many times as long as its own scan takes. */
    private boolean isFarAhead(long revision) {
        return (newestRevision - revision) * 8 < newestRevision - groups.firstKey();
    }

    private void advance(Group group) {
        groups.remove(group.revision);
        rowsLeft--;
        Long ahead = groups.higherKey(group.revision);
        long last = ahead == null ? group.toRevision : Math.min(group.toRevision, ahead - 1);
        boolean compacted = false;
        try {
            group.revision = history.scan(group.revision, last, group);
        } catch (EtcdException e) {
            if (e.error() != EtcdError.COMPACTED) {
                throw e;
            }
            compacted = true;
        }
        if (compacted) {
            // Their own reads meet the compaction too, and cancel them.
            List.copyOf(group.members)
                    .forEach(entry -> finish(entry, HistorySpans.allThrough(last)));
        } else if (group.revision > group.toRevision) {
            List.copyOf(group.members).forEach(entry -> finish(entry, entry.spans.build(last)));
        } else if (!group.members.isEmpty()) {
            groups.merge(group.revision, group, Group::mergeWith);
        }
    }

    private void finish(Entry entry, HistorySpans spans) {
        remove(entry.watcher);
        found.accept(entry.watcher, spans);
    }

    /** What has been found for one watcher. */
    private static final class Entry {
        final Watcher watcher;
        final HistorySpans.Builder spans = new HistorySpans.Builder();
        Group group;
        int events;

        /** The number of rows that had been scanned at its last event. */
        long lastRow;

        Entry(Watcher watcher, Group group) {
            this.watcher = watcher;
            this.group = group;
        }
    }

    private final class Group implements HistoryFinder.Visitor {
        final Set<Entry> members = new LinkedHashSet<>();
        private final RangeIndex<Entry> puts = new RangeIndex<>();
        private final RangeIndex<Entry> deletes = new RangeIndex<>();
        private final List<Entry> matches = new ArrayList<>();

        /** The first revision that has not been scanned. */
        long revision;

        long toRevision;

        Group(long revision) {
            this.revision = revision;
        }

        void add(Entry entry) {
            entry.group = this;
            members.add(entry);
            WatcherSpec spec = entry.watcher.spec();
            if (spec.puts()) {
                puts.add(spec.range(), entry);
            }
            if (spec.deletes()) {
                deletes.add(spec.range(), entry);
            }
        }

        void remove(Entry entry) {
            members.remove(entry);
            puts.remove(entry.watcher.spec().range(), entry);
            deletes.remove(entry.watcher.spec().range(), entry);
        }

        Group mergeWith(Group other) {
            if (other.members.size() > members.size()) {
                return other.mergeWith(this);
            }
            other.members.forEach(this::add);
            toRevision = Math.max(toRevision, other.toRevision);
            return this;
        }

        @Override
        public void visit(Revision row, EventType type, ByteString key, int rowBytes) {
            scannedRows++;
            (type == EventType.PUT ? puts : deletes).forEachMatch(key, matches::add);
            rowsLeft -= 1 + rowBytes / ROW_BYTES + matches.size();
            for (Entry entry : matches) {
                note(entry, row);
            }
            matches.clear();
        }

        private void note(Entry entry, Revision row) {
            if (entry.events > 0 && scannedRows - entry.lastRow <= GAP_ROWS_MAX) {
                entry.spans.extendTo(row);
            } else {
                entry.spans.add(row);
            }
            entry.lastRow = scannedRows;
            entry.events++;
            if (entry.events >= eventsMax || entry.spans.size() >= spansMax) {
                finish(entry, entry.spans.cutOff());
            }
        }

        @Override
        public boolean goesOn() {
            return rowsLeft > 0 && !members.isEmpty();
        }
    }
}
