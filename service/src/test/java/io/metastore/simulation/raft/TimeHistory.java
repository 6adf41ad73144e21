package io.metastore.simulation.raft;

import io.metastore.apply.Entry;
import io.metastore.engine.Engine;
import io.metastore.level.Level;
import io.metastore.level.LevelStore;
import io.metastore.mvcc.TimeReader;
import io.metastore.mvcc.TimeWriter;
import io.metastore.mvcc.row.MetaRows;
import io.metastore.simulation.process.Scheduler;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The time that each revision must have, by the clocks in the log. Members are compared with the
 * state that this checks.
 */
final class TimeHistory {
    /** 0 for a revision without a time. */
    private final NavigableMap<Long, Long> seconds = new TreeMap<>();

    private long revision = MetaRows.FIRST_REVISION;
    private long compact = MetaRows.NEVER_COMPACTED;

    void applied(Entry entry, Engine state, Scheduler scheduler) {
        long from = revision + 1;
        while (revision < MetaRows.revision(state)) {
            long newest = seconds.values().stream().reduce(0L, Math::max);
            // Simulated clients do not wait until the level of a new cluster has risen.
            long clock = new LevelStore(state).isAtLeast(Level.TIMES) ? entry.unixSeconds() : 0;
            boolean timed = clock > 0 && newest - clock <= TimeWriter.SKEW_SECONDS_MAX;
            seconds.put(++revision, timed ? Math.max(clock, newest) : 0);
            scheduler.count(timed ? "revisions with a time" : "revisions without a time");
        }
        if (compact != MetaRows.compact(state)) {
            compact = MetaRows.compact(state);
            seconds.headMap(compact).clear();
            from = compact;
        }
        var times = new TimeReader(state);
        seconds.tailMap(from).forEach((made, second) -> check(times, made, second));
    }

    private static void check(TimeReader times, long revision, long second) {
        if (times.secondOf(revision) != second) {
            throw new AssertionError(
                    "revision %d has the time %d instead of %d"
                            .formatted(revision, times.secondOf(revision), second));
        }
    }
}
