package io.metastore.watch;

import io.metastore.mvcc.Change;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The unsynced watchers whose keys have not changed since they began to read the history.
 *
 * <p>While clients write, the store has always moved on when a read returns. Without knowing that
 * the new revisions do not concern it, a watcher would run after them for ever. Guarded by the
 * hub's lock.
 */
final class QuietWatchers {
    private final Map<Watcher, Long> quietAfter = new HashMap<>();
    private RangeIndex<Watcher> index = new RangeIndex<>();

    /** Observes the keys of a watcher after the hub's revision, unless it does so already. */
    void observe(Watcher watcher, long hubRevision) {
        if (quietAfter.putIfAbsent(watcher, hubRevision) == null) {
            index.add(watcher.spec().range(), watcher);
        }
    }

    /** Whether a watcher is known to have no published event from this revision on. */
    boolean isQuietFrom(Watcher watcher, long revision) {
        return revision > quietAfter.getOrDefault(watcher, Long.MAX_VALUE);
    }

    void published(Change change) {
        if (!quietAfter.isEmpty()) {
            List<Watcher> concerned = new ArrayList<>();
            index.forEachMatch(change.kv().getKey(), concerned::add);
            concerned.forEach(this::remove);
        }
    }

    void remove(Watcher watcher) {
        if (quietAfter.remove(watcher) != null) {
            index.remove(watcher.spec().range(), watcher);
        }
    }

    /** Any key may have changed. */
    void clear() {
        quietAfter.clear();
        index = new RangeIndex<>();
    }
}
