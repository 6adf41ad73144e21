package io.metastore.watch;

import io.metastore.api.mvccpb.Event;
import io.metastore.mvcc.HistorySpans;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A watcher of a stream.
 *
 * <p>It is <em>synced</em> while it is in the hub's index and gets live events, and
 * <em>unsynced</em> while it reads history from its cursor on.
 */
final class Watcher {
    private final long id;
    private final WatcherSpec spec;
    private final WatchPermission permission;
    private final Inbox inbox;

    /** The first revision whose events the watcher does not have yet. Guarded by the hub's lock. */
    private long cursor;

    /** Guarded by the hub's lock. */
    private boolean synced;

    /** Where its next events are in the history, if that is known. Guarded by the hub's lock. */
    private @Nullable HistorySpans spans;

    /**
     * Whether its range has proved too large for a lookup. Belongs to the {@link HistorySearch}.
     */
    private boolean needsScan;

    /** The delivery in the inbox that may still grow. Guarded by the hub's lock. */
    private @Nullable Delivery openDelivery;

    /** Whether the watcher has left its stream. Belongs to the event loop. */
    private boolean removed;

    /** Whether no events were sent in this progress interval. Belongs to the event loop. */
    private boolean quiet = true;

    Watcher(long id, WatcherSpec spec, WatchPermission permission, Inbox inbox) {
        this.id = id;
        this.spec = spec;
        this.permission = permission;
        this.inbox = inbox;
    }

    long id() {
        return id;
    }

    WatcherSpec spec() {
        return spec;
    }

    /** Why the client may no longer see the keys; null if it may. */
    @Nullable String refusal() {
        return permission.refusal(spec.range());
    }

    void shown(List<Event> events) {
        permission.shown(events);
    }

    boolean isOfAdministrator() {
        return permission.isAdministrator();
    }

    Inbox inbox() {
        return inbox;
    }

    long cursor() {
        return cursor;
    }

    void moveTo(long revision) {
        cursor = revision;
    }

    @Nullable HistorySpans spans() {
        return spans;
    }

    void setSpans(@Nullable HistorySpans spans) {
        this.spans = spans;
    }

    boolean needsScan() {
        return needsScan;
    }

    void markNeedsScan() {
        needsScan = true;
    }

    boolean synced() {
        return synced;
    }

    void setSynced(boolean synced) {
        this.synced = synced;
    }

    @Nullable Delivery openDelivery() {
        return openDelivery;
    }

    void setOpenDelivery(@Nullable Delivery delivery) {
        openDelivery = delivery;
    }

    boolean removed() {
        return removed;
    }

    void markRemoved() {
        removed = true;
    }

    boolean quiet() {
        return quiet;
    }

    void setQuiet(boolean quiet) {
        this.quiet = quiet;
    }
}
