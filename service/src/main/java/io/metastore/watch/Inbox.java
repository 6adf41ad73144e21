package io.metastore.watch;

import io.metastore.api.mvccpb.Event;
import io.metastore.sharing.Budget;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The hub's state for one stream: the pending deliveries, and the unsynced watchers in the order in
 * which they read history. Guarded by the hub's lock.
 *
 * <p>Deliveries count against the limits until the stream asks for more. It does so only after it
 * has sent those it took.
 */
final class Inbox {
    /** A stream is also blocked while a large response is encoded, or waits for memory. */
    static final long STALL_NANOS = 3_000_000_000L;

    private final WatchStream stream;
    private final WatchLimits limits;
    private final WatchStats stats;
    private final Set<Watcher> unsynced = new LinkedHashSet<>();
    private final Set<Watcher> searching = new LinkedHashSet<>();
    private final Budget memory;

    /**
     * While its client does not read, its events count for the memory. Other streams share them,
     * but only for a moment.
     */
    private boolean blocked;

    private long blockedBytes;
    private boolean noticed;
    private long noticedNanos;
    private boolean ended;
    private List<Delivery> waiting = new ArrayList<>();
    private List<Delivery> taken = List.of();
    private long waitingBytes;
    private long takenBytes;
    private long decidedRevision;
    private boolean admitting;
    private boolean wakeUpPending;
    private int progressWatchers;
    private boolean progressScheduled;
    private long nextProgressNanos;

    Inbox(WatchStream stream, WatchLimits limits, WatchStats stats, Budget memory) {
        this.memory = memory;
        this.stream = stream;
        this.limits = limits;
        this.stats = stats;
    }

    WatchStream stream() {
        return stream;
    }

    /** The unsynced watchers that can read. */
    Set<Watcher> unsynced() {
        return unsynced;
    }

    /** The unsynced watchers that wait for the {@link HistorySearch}. */
    Set<Watcher> searching() {
        return searching;
    }

    /** The number of all unsynced watchers. */
    int behind() {
        return unsynced.size() + searching.size();
    }

    /**
     * Whether there is room for the events of {@code revision}. Decided once per revision, so that
     * a watcher gets either all events of a revision or none.
     */
    boolean admits(long revision) {
        if (decidedRevision != revision) {
            decidedRevision = revision;
            admitting =
                    waiting.size() + taken.size() < limits.bufferedResponsesMax()
                            && waitingBytes + takenBytes < limits.bufferedBytesMax()
                            && !ended
                            && (!blocked || memory.free() > 0);
        }
        return admitting;
    }

    void add(Watcher watcher, long revision, Event event) {
        Delivery delivery = watcher.openDelivery();
        if (delivery == null || !delivery.accepts(revision, limits)) {
            delivery = new Delivery(watcher);
            watcher.setOpenDelivery(delivery);
            waiting.add(delivery);
        }
        long before = delivery.bytes();
        delivery.add(revision, event);
        waitingBytes += delivery.bytes() - before;
        stats.eventsQueued(1);
        if (blocked) {
            count(waitingBytes + takenBytes);
        }
    }

    void block() {
        if (!blocked && !ended) {
            blocked = true;
            noticed = false;
            count(waitingBytes + takenBytes);
        }
    }

    /** Whether it holds memory, and has been blocked for a while since this was first asked. */
    boolean isStalled(long nowNanos) {
        if (!noticed) {
            noticed = true;
            noticedNanos = nowNanos;
        }
        return blockedBytes > 0 && nowNanos - noticedNanos >= STALL_NANOS;
    }

    long blockedBytes() {
        return blockedBytes;
    }

    /** Its stream is about to end. */
    void end() {
        ended = true;
        unblock();
    }

    private void unblock() {
        blocked = false;
        count(0);
    }

    private void count(long bytes) {
        if (bytes != blockedBytes) {
            memory.add(bytes - blockedBytes);
            blockedBytes = bytes;
        }
    }

    /** Returns the pending deliveries. Those returned by the previous call have been sent. */
    List<Delivery> take() {
        unblock();
        settle(taken);
        for (Delivery delivery : waiting) {
            delivery.watcher().setOpenDelivery(null);
        }
        taken = waiting;
        takenBytes = waitingBytes;
        waiting = new ArrayList<>();
        waitingBytes = 0;
        wakeUpPending = false;
        return taken;
    }

    void clear() {
        end();
        settle(taken);
        settle(waiting);
        taken = List.of();
        waiting = new ArrayList<>();
        unsynced.clear();
        searching.clear();
    }

    /** Whether the stream must be woken. Returns false if a wake-up is already on its way. */
    boolean requestWakeUp() {
        boolean needed = !wakeUpPending;
        wakeUpPending = true;
        return needed;
    }

    /** Adjusts the number of watchers with progress notifications. */
    void countProgress(int delta) {
        progressWatchers += delta;
    }

    /** Whether a progress interval has ended. The first one starts with the first call. */
    boolean progressDue(long nowNanos, LongSupplier pauseNanos) {
        boolean ended = progressScheduled && nowNanos - nextProgressNanos >= 0;
        if (ended || !progressScheduled) {
            progressScheduled = true;
            nextProgressNanos = nowNanos + pauseNanos.getAsLong();
        }
        return ended && progressWatchers > 0;
    }

    private void settle(List<Delivery> deliveries) {
        deliveries.forEach(delivery -> stats.eventsSettled(delivery.events().size()));
    }
}
