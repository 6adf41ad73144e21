package io.metastore.watch;

import io.metastore.mvcc.Change;
import io.metastore.mvcc.HistorySpans;
import io.metastore.sharing.Budget;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The watchers that get live events, by their keys, and the revision up to which they have them.
 * Moves watchers between live events and history, as {@link WatchHub} describes. Guarded by the
 * hub's lock, except for {@link #isPrevKvWanted}.
 */
final class SyncedWatchers {
    /** A revision may always have so many events for all watchers together, and two for each. */
    static final int FAN_OUT_MIN = 1 << 16;

    private final RangeIndex<Watcher> index = new RangeIndex<>();
    private final WatchStats stats;
    private final Budget memory;
    private final WatchQuota quota;
    private final HistorySearch search;
    private final QuietWatchers quiet = new QuietWatchers();
    private long revision;

    /** The number of all watchers that want previous versions. Read without the lock. */
    private volatile int prevKvWatchers;

    SyncedWatchers(
            WatchStats stats,
            WatchEnvironment environment,
            HistorySearch search,
            long initialRevision) {
        this.memory = environment.memory();
        this.quota = environment.quota();
        this.search = search;
        this.stats = stats;
        this.revision = initialRevision;
    }

    /** The hub's revision. */
    long revision() {
        return revision;
    }

    boolean isPrevKvWanted() {
        return prevKvWatchers > 0;
    }

    /** The number of watchers and tree nodes that {@link #publish} has visited. */
    long visits() {
        return index.visits();
    }

    /**
     * Adds events to the inboxes of their watchers.
     *
     * @param changes the changes of any number of whole revisions, in order
     * @return the inboxes that have changed
     */
    Set<Inbox> publish(List<Change> changes) {
        Set<Inbox> touched = new LinkedHashSet<>();
        int start = 0;
        while (start < changes.size()) {
            int end = endOfRevision(changes, start);
            List<Change> ofRevision = changes.subList(start, end);
            if (fansOutTooFar(ofRevision)) {
                touched.addAll(reset(ofRevision.get(0).revision()));
            } else {
                publishRevision(ofRevision, touched);
            }
            start = end;
        }
        return touched;
    }

    /**
     * Continues at a later revision. Watchers that may have missed events become unsynced.
     *
     * @return the inboxes that have changed
     */
    Set<Inbox> reset(long newRevision) {
        if (newRevision < revision) {
            throw new IllegalStateException(
                    "reset to revision %d from %d".formatted(newRevision, revision));
        }
        Set<Inbox> touched = new LinkedHashSet<>();
        long next = revision + 1;
        revision = newRevision;
        quiet.clear();
        for (Watcher watcher : index.values()) {
            long cursor = Math.max(watcher.cursor(), next);
            if (cursor <= newRevision) {
                unsync(watcher, cursor);
                touched.add(watcher.inbox());
            }
        }
        return touched;
    }

    /** Adds a new watcher. It is unsynced if it starts in the past. */
    void add(Watcher watcher, long start) {
        stats.addWatchers(1);
        quota.count(watcher, 1);
        memory.add(WatcherSpec.keyBytes(watcher.spec().range()));
        watcher.inbox().countProgress(watcher.spec().progressNotify() ? 1 : 0);
        countPrevKv(watcher, 1);
        if (start == 0 || start > revision) {
            watcher.moveTo(Math.max(start, revision + 1));
            sync(watcher);
        } else {
            watcher.moveTo(start);
            watcher.inbox().unsynced().add(watcher);
            stats.addSlowWatchers(1);
        }
    }

    /** Removes a watcher, synced or not. Ignores one that has been removed before. */
    void remove(Watcher watcher) {
        if (watcher.synced()) {
            index.remove(watcher.spec().range(), watcher);
            watcher.setSynced(false);
        } else if (watcher.inbox().unsynced().remove(watcher)) {
            stats.addSlowWatchers(-1);
        } else if (watcher.inbox().searching().remove(watcher)) {
            stats.addSlowWatchers(-1);
            search.remove(watcher);
        } else {
            return;
        }
        stats.addWatchers(-1);
        quota.count(watcher, -1);
        quiet.remove(watcher);
        setSpans(watcher, null);
        memory.add(-WatcherSpec.keyBytes(watcher.spec().range()));
        watcher.inbox().countProgress(watcher.spec().progressNotify() ? -1 : 0);
        countPrevKv(watcher, -1);
    }

    /** The synced watchers of one stream. Takes time in proportion to all of them. */
    List<Watcher> of(Inbox inbox) {
        return index.values().stream().filter(watcher -> watcher.inbox() == inbox).toList();
    }

    /**
     * Plans the next read of a stream that has none in progress. Watchers for which a search is
     * useful wait for that first.
     *
     * @return null if no watcher can read now
     */
    @Nullable CatchUp plan(Inbox inbox, WatchLimits limits) {
        if (inbox.unsynced().isEmpty()) {
            return null;
        }
        int readers = 0;
        Iterator<Watcher> unsynced = inbox.unsynced().iterator();
        while (readers < limits.catchUpWatchersMax() && unsynced.hasNext()) {
            Watcher watcher = unsynced.next();
            quiet.observe(watcher, revision);
            if (watcher.spans() == null && search.isUseful(watcher, revision)) {
                unsynced.remove();
                inbox.searching().add(watcher);
                search.add(watcher, revision);
            } else {
                readers++;
            }
        }
        return CatchUp.next(inbox.unsynced(), revision, limits);
    }

    /**
     * Moves a watcher to the first event that a search has found. Ignores one that has been
     * removed.
     */
    void found(Watcher watcher, HistorySpans spans) {
        if (watcher.inbox().searching().remove(watcher)) {
            setSpans(watcher, spans);
            continueAt(watcher, watcher.cursor());
        }
    }

    /** Moves the cursor of a watcher that has read history before {@code nextRevision}. */
    void advance(Watcher watcher, long nextRevision) {
        if (watcher.cursor() < nextRevision && watcher.inbox().unsynced().remove(watcher)) {
            continueAt(watcher, nextRevision);
        }
    }

    /** Skips what is known not to concern the watcher, and syncs it if nothing else is left. */
    private void continueAt(Watcher watcher, long nextRevision) {
        HistorySpans spans = watcher.spans();
        long cursor = spans == null ? nextRevision : spans.nextFrom(nextRevision);
        if (quiet.isQuietFrom(watcher, cursor)) {
            cursor = revision + 1;
        }
        if (spans != null && cursor > spans.through()) {
            setSpans(watcher, null);
        }
        watcher.moveTo(cursor);
        if (cursor > revision) {
            stats.addSlowWatchers(-1);
            quiet.remove(watcher);
            sync(watcher);
        } else {
            watcher.inbox().unsynced().add(watcher);
        }
    }

    private void setSpans(Watcher watcher, @Nullable HistorySpans spans) {
        memory.add(countedBytes(spans) - countedBytes(watcher.spans()));
        watcher.setSpans(spans);
    }

    private static long countedBytes(@Nullable HistorySpans spans) {
        long counted = spans == null ? 0 : Math.max(0, spans.size() - HistorySearch.SPANS_MIN);
        return counted * HistorySpans.SPAN_BYTES;
    }

    private static int endOfRevision(List<Change> changes, int start) {
        long revision = changes.get(start).revision();
        int end = start + 1;
        while (end < changes.size() && changes.get(end).revision() == revision) {
            end++;
        }
        return end;
    }

    /**
     * Whether the watchers must read a revision from the history, because handing it to each would
     * take too long.
     */
    private boolean fansOutTooFar(List<Change> changes) {
        long max = FAN_OUT_MIN + 2 * stats.watchers();
        if (changes.size() * stats.watchers() <= max) {
            return false;
        }
        long[] events = {0};
        for (int i = 0; i < changes.size() && events[0] <= max; i++) {
            index.forEachMatch(changes.get(i).kv().getKey(), watcher -> events[0]++);
        }
        return events[0] > max;
    }

    private void publishRevision(List<Change> changes, Set<Inbox> touched) {
        long next = changes.get(0).revision();
        if (next <= revision) {
            throw new IllegalStateException(
                    "revision %d published after %d".formatted(next, revision));
        }
        List<Watcher> readers = new ArrayList<>();
        boolean complete = isComplete(changes);
        for (Change change : changes) {
            quiet.published(change);
            SharedEvent event = new SharedEvent(change);
            index.forEachMatch(
                    change.kv().getKey(),
                    watcher -> {
                        if (next < watcher.cursor() || !watcher.spec().wants(change.type())) {
                            return;
                        }
                        touched.add(watcher.inbox());
                        // A watcher gets a whole revision either from here or from history.
                        boolean here = complete || !watcher.spec().prevKv();
                        if (here && watcher.inbox().admits(next)) {
                            watcher.inbox().add(watcher, next, event.forWatcher(watcher));
                        } else {
                            readers.add(watcher);
                        }
                    });
        }
        readers.forEach(watcher -> unsync(watcher, next));
        revision = next;
    }

    /** Whether every change carries the version before it, if there was one. */
    private static boolean isComplete(List<Change> changes) {
        for (Change change : changes) {
            if (change.prevKvUnread()) {
                return false;
            }
        }
        return true;
    }

    private void sync(Watcher watcher) {
        watcher.setSynced(true);
        index.add(watcher.spec().range(), watcher);
    }

    private void unsync(Watcher watcher, long cursor) {
        if (watcher.synced()) {
            index.remove(watcher.spec().range(), watcher);
            watcher.setSynced(false);
            watcher.moveTo(cursor);
            watcher.inbox().unsynced().add(watcher);
            stats.addSlowWatchers(1);
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // The lock is held.
    private void countPrevKv(Watcher watcher, int more) {
        if (watcher.spec().prevKv()) {
            prevKvWatchers += more;
        }
    }
}
