package io.metastore.watch;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.jdk.Background;
import io.metastore.mvcc.HistoryFinder;
import io.metastore.mvcc.HistorySpans;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.watch.PageReads.Held;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Finds out where in the history the events of unsynced watchers are, so that each reads only its
 * own.
 *
 * <p>A client resumes a watch at its last event. If its keys are quiet, that is long ago, and
 * nearly all of the history since then concerns others. When a member stops, hundreds of such
 * clients arrive at once.
 *
 * <ol>
 *   <li>A range with few keys is looked up in the index of versions, whatever the length of the
 *       history. Watchers of the same range share the lookup.
 *   <li>All other watchers take part in one {@link SharedScan}.
 * </ol>
 *
 * <p>Threads: the work runs in short steps in the {@link ReadQueue}, one after the other. Any
 * thread may call the methods. The lock of this object guards only what they hand to the next step,
 * and may be taken under the hub's.
 */
final class HistorySearch {
    /** A watcher may always have so many spans. They do not count for the memory of watches. */
    static final int SPANS_MIN = 8;

    /** The rows of a step, in pages of history. */
    private static final int STEP_PAGES = 4;

    /** Further watchers wait until there is room, because each takes memory in the scan. */
    private static final int OPEN_MAX = 16_384;

    /** The rows of the largest lookup, in pages. Other reads wait for it. */
    private static final int LOOKUP_PAGES_MAX = 32;

    private static final int LOOKUP_ROWS_MIN = 128;
    private static final Logger LOG = Logger.getLogger(HistorySearch.class);

    private record Request(Watcher watcher, long fromRevision, long toRevision, long number) {
        KeyRange range() {
            return watcher.spec().range();
        }

        long lagRevisions() {
            return toRevision - fromRevision + 1;
        }

        /** The result that leaves the search to the watcher's own reads. */
        HistorySpans everything() {
            return HistorySpans.allThrough(toRevision);
        }
    }

    private final WatchEnvironment environment;
    private final ReadQueue reads;
    private final WatchStats stats;
    private final int pageRevisions;
    private final Consumer<Map<Watcher, HistorySpans>> results;

    // Guarded by this.
    private final Map<Watcher, Request> arrived = new LinkedHashMap<>();
    private final List<Watcher> departed = new ArrayList<>();
    private long requests;
    private boolean running;

    // These belong to the steps.
    private final Map<Watcher, Request> open = new LinkedHashMap<>();
    private final Map<Watcher, HistorySpans> found = new LinkedHashMap<>();
    private final NavigableSet<Request> lookups =
            new TreeSet<>(
                    Comparator.comparingLong(Request::lagRevisions)
                            .thenComparingLong(Request::number));
    private final SetMultimap<KeyRange, Request> lookupsByRange = LinkedHashMultimap.create();
    private final SharedScan scan;

    /**
     * The hashes of ranges whose lookup was in vain. A wrong match costs only a place in the scan.
     */
    private final Set<Integer> largeRanges = new HashSet<>();

    HistorySearch(
            WatchEnvironment environment,
            ReadQueue reads,
            WatchStats stats,
            int pageRevisions,
            Consumer<Map<Watcher, HistorySpans>> results) {
        this.environment = environment;
        this.reads = reads;
        this.stats = stats;
        this.pageRevisions = pageRevisions;
        this.results = results;
        this.scan = new SharedScan(environment.history(), pageRevisions, found::put);
    }

    /** Whether a search saves work for an unsynced watcher. Under the hub's lock. */
    boolean isUseful(Watcher watcher, long hubRevision) {
        int ofStream = watcher.inbox().behind();
        if (ofStream == 1 && watcher.spec().range().isSingle()) {
            // Its own read uses the index.
            return false;
        }
        return hubRevision - watcher.cursor() >= pageRevisions || stats.slowWatchers() > ofStream;
    }

    /**
     * Asks for the events from the watcher's cursor on. Under the hub's lock; {@link #wake} must
     * follow.
     */
    synchronized void add(Watcher watcher, long toRevision) {
        arrived.put(watcher, new Request(watcher, watcher.cursor(), toRevision, requests++));
    }

    /** Forgets a watcher that has been canceled. */
    synchronized void remove(Watcher watcher) {
        if (arrived.remove(watcher) == null) {
            departed.add(watcher);
        }
    }

    /** Begins to work, if there is anything to do. Not under the hub's lock. */
    void wake() {
        synchronized (this) {
            if (running || (arrived.isEmpty() && open.isEmpty())) {
                return;
            }
            running = true;
        }
        reads.run(ReadQueue.SEARCH_LANE, room -> step())
                .whenComplete(
                        (step, failure) -> Background.vital(() -> afterStep(step, failure)).run());
    }

    private Map<Watcher, HistorySpans> step() {
        takeRequests();
        int stepRows = STEP_PAGES * pageRevisions;
        long watchers = Math.max(1, stats.slowWatchers());
        // All spans together take at most a quarter of the free memory.
        long affordable = environment.memory().free() / 4 / HistorySpans.SPAN_BYTES / watchers;
        int spansMax = (int) Math.min(pageRevisions, Math.max(SPANS_MIN, affordable));
        for (int rows = 0; rows < stepRows && !lookups.isEmpty(); ) {
            Request first = lookups.first();
            rows +=
                    lookUp(
                            first.range().isSingle()
                                    ? List.of(first)
                                    : List.copyOf(lookupsByRange.get(first.range())),
                            spansMax);
        }
        scan.step(stepRows, spansMax);
        return found;
    }

    private void takeRequests() {
        List<Request> added;
        List<Watcher> removed;
        synchronized (this) {
            added = arrived.values().stream().limit(OPEN_MAX - open.size()).toList();
            removed = List.copyOf(departed);
            added.forEach(request -> arrived.remove(request.watcher()));
            departed.clear();
        }
        removed.forEach(this::forget);
        for (Request request : added) {
            open.put(request.watcher(), request);
            if (request.lagRevisions() > pageRevisions
                    && !request.watcher().needsScan()
                    && !largeRanges.contains(request.range().hashCode())) {
                lookups.add(request);
                lookupsByRange.put(request.range(), request);
            } else {
                scanFor(request);
            }
        }
    }

    /**
     * Serves requests with the same range, or passes them to the scan. Returns the rows that it
     * could read.
     */
    private int lookUp(List<Request> same, int spansMax) {
        KeyRange range = same.get(0).range();
        long from = same.stream().mapToLong(Request::fromRevision).min().orElseThrow();
        long to = same.stream().mapToLong(Request::toRevision).max().orElseThrow();
        // Even if all lookups are in vain, they cost less than the scan that they share.
        long share = (to - from) / 4 * same.size() / open.size();
        int rowsMax =
                (int)
                        Math.min(
                                (long) LOOKUP_PAGES_MAX * pageRevisions,
                                Math.max(LOOKUP_ROWS_MIN, share));
        HistorySpans spans =
                find(new HistoryFinder.Lookup(range, from, to, rowsMax, spansMax)).orElse(null);
        for (Request request : same) {
            endLookup(request);
            if (spans != null && (range.isSingle() || spans.through() == to)) {
                found.put(request.watcher(), spans);
            } else {
                largeRanges.add(range.hashCode());
                request.watcher().markNeedsScan();
                scanFor(request);
            }
        }
        return rowsMax;
    }

    private void endLookup(Request request) {
        lookups.remove(request);
        lookupsByRange.remove(request.range(), request);
    }

    private Optional<HistorySpans> find(HistoryFinder.Lookup lookup) {
        try {
            return environment.history().lookUp(lookup);
        } catch (EtcdException e) {
            if (e.error() != EtcdError.COMPACTED) {
                throw e;
            }
            // The scan tells apart those who have lost their history.
            return Optional.empty();
        }
    }

    private void scanFor(Request request) {
        if (stats.slowWatchers() > 1) {
            scan.add(request.watcher(), request.fromRevision(), request.toRevision());
        } else {
            // With nobody to share it, a scan would only read its events twice.
            found.put(request.watcher(), request.everything());
        }
    }

    private void afterStep(@Nullable Held<?> step, @Nullable Throwable failure) {
        if (step != null) {
            step.release().run();
        } else {
            giveUp(failure instanceof CompletionException ? failure.getCause() : failure);
        }
        found.keySet().forEach(this::forget);
        results.accept(found);
        found.clear();
        if (open.isEmpty() || largeRanges.size() > OPEN_MAX) {
            largeRanges.clear();
        }
        synchronized (this) {
            running = false;
        }
        wake();
    }

    /** The watchers read by themselves. If the failure lasts, their streams tell the clients. */
    private void giveUp(@Nullable Throwable cause) {
        if (!(cause instanceof EtcdException || cause instanceof RejectedExecutionException)) {
            LOG.error("cannot search the history for watchers", cause);
        }
        takeRequests();
        open.forEach((watcher, request) -> found.put(watcher, request.everything()));
    }

    private void forget(Watcher watcher) {
        Request request = open.remove(watcher);
        if (request != null) {
            endLookup(request);
            scan.remove(watcher);
        }
    }
}
