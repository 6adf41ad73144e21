package io.metastore.lease;

import io.metastore.engine.Engine;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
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
        byExpiry.addAll(LeaseRows.all(engine));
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

    /** Returns a lease in a state, or null if it does not exist. */
    public static @Nullable Lease find(View view, long id) {
        return LeaseRows.find(view, id);
    }

    /** The first lease in a state whose unsigned id is not less than {@code from}, or null. */
    public static @Nullable Lease next(View view, long from) {
        return LeaseRows.next(view, from);
    }

    /** All leases in a state, in ascending order of their unsigned ids. */
    public static List<Lease> all(View view) {
        return LeaseRows.all(view);
    }

    /** The lease clock in a state. */
    public static long clockMillis(View view) {
        return LeaseRows.clock(view);
    }

    /** The user keys attached to a lease in a state, in ascending order. */
    public static List<byte[]> attachedKeys(View view, long id) {
        return LeaseRows.attachedKeys(view, id);
    }

    /**
     * Passes the user keys attached to a lease in a state to the visitor, ascending, until it
     * returns false.
     */
    public static void visitKeys(View view, long id, Predicate<byte[]> visitor) {
        LeaseRows.visitKeys(view, id, visitor);
    }

    /**
     * The first user key attached to a lease in a state that is not less than {@code from}, or
     * null.
     */
    public static byte @Nullable [] attachedKey(View view, long id, byte[] from) {
        return LeaseRows.attachedKey(view, id, from);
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
