package io.metastore.watch;

import io.metastore.log.LimitWarning;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.sharing.Budget;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides whether a tenant may have another watcher, and tells the log which limit has refused one.
 * Waiting would not help at these limits, because watchers stay. Any thread.
 */
public final class WatchQuota {
    /**
     * So many watchers of the administrator are not counted, so that a tenant at its limit is still
     * backed up, copied and moved.
     */
    private static final int RESERVED_MAX = 16;

    private final Set<Watcher> reserved = ConcurrentHashMap.newKeySet();
    private final Budget watchers;
    private final Budget keyBytes;

    /**
     * Takes the tenant's parts of the member's number of watchers, and of its memory for long keys.
     */
    public WatchQuota(Budget watchers, Budget keyBytes) {
        this.watchers = watchers;
        this.keyBytes = keyBytes;
    }

    /** A tenant always gets its first watcher, however many the others have. */
    boolean admits(KeyRange range, WatchPermission permission, int ofStream, int ofStreamMax) {
        boolean counts = !permission.isAdministrator() || reserved.size() >= RESERVED_MAX;
        if (ofStream >= ofStreamMax) {
            LimitWarning.STREAM_WATCHERS.reached();
        } else if (counts && watchers.used() > 0 && watchers.free() <= 0) {
            LimitWarning.WATCHERS.reached();
        } else if (WatcherSpec.keyBytes(range) > Math.max(0, keyBytes.free())) {
            LimitWarning.WATCHED_KEYS.reached();
        } else {
            return true;
        }
        return false;
    }

    /** Counts a watcher that comes (1) or goes (-1). */
    void count(Watcher watcher, int more) {
        boolean isReserved = more > 0 ? reserve(watcher) : reserved.remove(watcher);
        if (!isReserved) {
            watchers.add(more);
        }
        keyBytes.add(more * WatcherSpec.keyBytes(watcher.spec().range()));
    }

    private boolean reserve(Watcher watcher) {
        return watcher.isOfAdministrator()
                && reserved.size() < RESERVED_MAX
                && reserved.add(watcher);
    }
}
