package io.metastore.lease;

import io.metastore.engine.Engine;
import io.metastore.engine.WriteBatch;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The leases in the applied state, sorted by expiry.
 *
 * <p>Leases use the lease clock, which is part of the replicated state and advances only with log
 * entries. The leader stamps each entry with a clock that continues the replicated one. So a lease
 * never expires early, and a new leader continues with its remaining time.
 *
 * <p>Only the apply thread writes. Any thread may read.
 */
public final class LeaseStore {
    private final Engine engine;
    private final ConcurrentSkipListSet<Lease> byExpiry =
            new ConcurrentSkipListSet<>(Lease.BY_EXPIRY);

    /** The size of the set, which would have to count its elements. */
    private final AtomicInteger count = new AtomicInteger();

    private volatile long clockMillis;

    public LeaseStore(Engine engine) {
        this.engine = engine;
        reload();
    }

    /** Reloads the leases after the state of the engine was replaced. */
    public void reload() {
        byExpiry.clear();
        LeaseRows.forEach(engine, byExpiry::add);
        count.set(byExpiry.size());
        clockMillis = LeaseRows.clock(engine);
    }

    /** Starts the changes of one log entry. */
    public LeaseWriter write(WriteBatch batch) {
        return new LeaseWriter(this, batch);
    }

    /** The lease clock of the last applied entry, in milliseconds since the cluster started. */
    public long clockMillis() {
        return clockMillis;
    }

    /**
     * Returns the ids of up to {@code max} leases that have expired at {@code atClockMillis},
     * earliest first.
     */
    public List<Long> expired(long atClockMillis, int max) {
        List<Long> ids = new ArrayList<>();
        for (Iterator<Lease> it = byExpiry.iterator(); it.hasNext() && ids.size() < max; ) {
            Lease lease = it.next();
            if (lease.remainingMillis(atClockMillis) > 0) {
                break;
            }
            ids.add(lease.id());
        }
        return ids;
    }

    /** The number of leases. Cheap. */
    public int count() {
        return count.get();
    }

    public boolean isEmpty() {
        return byExpiry.isEmpty();
    }

    /** All leases, earliest expiry first. The iteration is weakly consistent. */
    public Iterable<Lease> leases() {
        return byExpiry;
    }

    /** Invariant: the set has the same leases as the rows. One that it lacks would never expire. */
    void replaced(@Nullable Lease before, @Nullable Lease after) {
        if (before != null) {
            if (!byExpiry.remove(before)) {
                throw new IllegalStateException(before + " is stored, but waits for no expiry");
            }
            count.decrementAndGet();
        }
        if (after != null) {
            if (!byExpiry.add(after)) {
                throw new IllegalStateException(
                        after + " is new, but waits for its expiry already");
            }
            count.incrementAndGet();
        }
    }

    void clockMoved(long millis) {
        clockMillis = millis;
    }
}
