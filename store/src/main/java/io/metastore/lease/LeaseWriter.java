package io.metastore.lease;

import io.metastore.api.EtcdError;
import io.metastore.engine.Keyspace;
import io.metastore.engine.WriteBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Changes leases in one write batch. Confined to the apply thread. */
public final class LeaseWriter {
    private final LeaseStore store;
    private final WriteBatch batch;

    LeaseWriter(LeaseStore store, WriteBatch batch) {
        this.store = store;
        this.batch = batch;
    }

    /** Advances the lease clock to the stamp of an entry. An older stamp has no effect. */
    public void moveClock(long stampMillis) {
        if (stampMillis > store.clockMillis()) {
            batch.put(Keyspace.META, LeaseRows.CLOCK, LeaseRows.longBytes(stampMillis));
            store.clockMoved(stampMillis);
        }
    }

    public boolean exists(long id) {
        return LeaseRows.find(batch, id) != null;
    }

    /**
     * Grants a lease that starts at the current lease clock.
     *
     * @throws io.metastore.api.EtcdException if the id is in use
     */
    public Lease grant(long id, long ttlSeconds) {
        if (exists(id)) {
            throw EtcdError.LEASE_EXISTS.exception();
        }
        Lease lease = Lease.granted(id, ttlSeconds, store.clockMillis());
        set(null, lease);
        return lease;
    }

    /** Restores a lease with its remaining time. */
    public void restore(long id, long ttlSeconds, long remainingMillis) {
        set(null, new Lease(id, ttlSeconds, store.clockMillis() + remainingMillis));
    }

    /**
     * Sets the remaining time of a lease, like a lease checkpoint in etcd. Does nothing if the
     * lease does not exist.
     *
     * @param remainingMillis 0 for the full TTL
     */
    public void checkpoint(long id, long remainingMillis) {
        Lease before = LeaseRows.find(batch, id);
        if (before != null) {
            long clock = store.clockMillis();
            set(
                    before,
                    remainingMillis > 0
                            ? new Lease(id, before.ttlSeconds(), clock + remainingMillis)
                            : before.renewed(clock));
        }
    }

    /** Renews a lease for its full TTL. Returns null if the lease does not exist. */
    public @Nullable Lease keepAlive(long id) {
        Lease before = LeaseRows.find(batch, id);
        if (before == null || before.isEnding()) {
            return null;
        }
        Lease after = before.renewed(store.clockMillis());
        if (!after.equals(before)) {
            set(before, after);
        }
        return after;
    }

    /** Whether the lease exists and has expired at the current lease clock. */
    public boolean isExpired(long id) {
        Lease lease = LeaseRows.find(batch, id);
        return lease != null && lease.remainingMillis(store.clockMillis()) <= 0;
    }

    /**
     * Removes a lease and its attachments.
     *
     * @return the attached keys in ascending order. The caller deletes them
     * @throws io.metastore.api.EtcdException if the lease does not exist
     */
    public List<byte[]> revoke(long id) {
        return revoke(id, key -> true, true);
    }

    /**
     * The same if all its keys fit. Otherwise the lease stays, expired for good.
     *
     * @param fits is asked for one key after the other, until it says no
     * @param inPart whether the keys before that are returned then, and no longer attached
     */
    public List<byte[]> revoke(long id, Predicate<byte[]> fits, boolean inPart) {
        Lease lease = LeaseRows.find(batch, id);
        if (lease == null) {
            throw EtcdError.LEASE_NOT_FOUND.exception();
        }
        List<byte[]> keys = new ArrayList<>();
        boolean[] all = {true};
        LeaseRows.visitKeys(
                batch,
                id,
                key -> {
                    all[0] = fits.test(key);
                    return all[0] && keys.add(key);
                });
        if (all[0]) {
            batch.delete(Keyspace.LEASE, LeaseRows.leaseKey(id));
            store.replaced(lease, null);
        } else {
            set(lease, new Lease(id, lease.ttlSeconds(), 0));
        }
        if (!all[0] && !inPart) {
            return List.of();
        }
        keys.forEach(key -> detach(id, key));
        return keys;
    }

    /** Attaches a key to a lease. Does nothing if {@code id} is 0. */
    public void attach(long id, byte[] key) {
        if (id != 0) {
            batch.put(Keyspace.LEASE, LeaseRows.attachmentKey(id, key), LeaseRows.EMPTY);
        }
    }

    /** Detaches a key from a lease. Does nothing if {@code id} is 0. */
    public void detach(long id, byte[] key) {
        if (id != 0) {
            batch.delete(Keyspace.LEASE, LeaseRows.attachmentKey(id, key));
        }
    }

    private void set(@Nullable Lease before, Lease after) {
        batch.put(Keyspace.LEASE, LeaseRows.leaseKey(after.id()), LeaseRows.encode(after));
        store.replaced(before, after);
    }
}
