package io.metastore.apply;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.Event;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Cursor;
import io.metastore.engine.Keyspace;
import io.metastore.engine.WriteBatch;
import io.metastore.feed.Access;
import io.metastore.feed.Changes;
import io.metastore.lease.Lease;
import io.metastore.lease.LeaseRows;
import io.metastore.lease.LeaseWriter;
import io.metastore.mvcc.TimeWriter;
import io.metastore.mvcc.WriteTxn;
import io.metastore.mvcc.row.KeyMetadata;
import io.metastore.mvcc.row.Revisions;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Repeats the changes of another cluster in one batch. Revisions and versions follow from the state
 * as they did there, so each event also proves that the states are equal. No lease expires: the
 * deletions arrive as events. Confined to the thread of the batch.
 */
public final class ChangeReplay {
    /** The TTL of a lease that had ended before the feed could ask for it. */
    private static final long UNKNOWN_TTL_SECONDS = 60;

    private final StateStores stores;
    private final WriteBatch batch;
    private final LeaseWriter leases;
    private final Consumer<WriteTxn> ending;
    private @Nullable WriteTxn txn;

    public ChangeReplay(StateStores stores, WriteBatch batch) {
        this(stores, batch, WriteTxn::end);
    }

    /**
     * @param ending ends the transaction of each revision
     */
    ChangeReplay(StateStores stores, WriteBatch batch, Consumer<WriteTxn> ending) {
        this.ending = ending;
        this.stores = stores;
        this.batch = batch;
        this.leases = stores.leases().write(batch);
    }

    /**
     * Applies one step. The batch must not be committed after a partial one. The caller reloads the
     * users afterwards, if it needs them.
     *
     * @throws IllegalArgumentException if the step does not follow from the state
     */
    public void apply(Changes changes) {
        changes.getLeasesList().forEach(lease -> grant(lease.getId(), lease.getTtlSeconds()));
        for (Event event : changes.getEventsList()) {
            if (txn == null) {
                txn = stores.keys().write(batch);
            }
            repeat(txn, event);
        }
        if (txn != null && !changes.getPartial()) {
            ending.accept(txn);
            txn = null;
        }
        ended(changes).forEach(this::end);
        if (changes.hasAccess()) {
            replace(changes.getAccess());
        }
        if (changes.hasIndexes() || changes.getTimeMillis() > 0) {
            stores.indexes().replace(batch, changes.getIndexes());
        }
        long compact = changes.getCompactRevision();
        if (compact > 0 && compact > Revisions.of(batch).compact()) {
            stores.keys().compact(batch, compact);
            TimeWriter.compact(batch);
        }
    }

    private void repeat(WriteTxn write, Event event) {
        KeyValue version = event.getKv();
        byte[] key = version.getKey().toByteArray();
        boolean follows;
        if (event.getType() == Event.EventType.DELETE) {
            Consumer<KeyValue> detach = deleted -> leases.detach(deleted.getLease(), key);
            follows = write.deleteRange(version.getKey(), ByteString.EMPTY, detach) == 1;
        } else {
            KeyMetadata before =
                    write.putUnread(version.getKey(), version.getValue(), version.getLease());
            leases.detach(before == null ? 0 : before.lease(), key);
            grant(version.getLease(), 0);
            leases.attach(version.getLease(), key);
            follows = KeyMetadata.of(version).equals(write.metadata(version.getKey()));
        }
        if (!follows || write.revision() != version.getModRevision()) {
            throw new IllegalArgumentException(
                    "revision %d does not follow from those before it"
                            .formatted(version.getModRevision()));
        }
    }

    private void grant(long id, long ttlSeconds) {
        if (id == 0) {
            return;
        }
        Lease known = LeaseRows.find(batch, id);
        if (known == null) {
            leases.grant(id, ttlSeconds > 0 ? ttlSeconds : UNKNOWN_TTL_SECONDS);
        } else if (ttlSeconds > 0 && ttlSeconds != known.ttlSeconds()) {
            List<byte[]> keys = leases.revoke(id);
            leases.grant(id, ttlSeconds);
            keys.forEach(key -> leases.attach(id, key));
        }
    }

    private Collection<Long> ended(Changes changes) {
        if (!changes.getAllLeases()) {
            return changes.getEndedLeasesList();
        }
        Set<Long> others = new HashSet<>();
        stores.leases().leases().forEach(lease -> others.add(lease.id()));
        changes.getLeasesList().forEach(lease -> others.remove(lease.getId()));
        return others;
    }

    /** A lease that still has keys was granted after the feed had listed the leases. */
    private void end(long id) {
        if (leases.exists(id) && LeaseRows.attachedKey(batch, id, new byte[0]) == null) {
            leases.revoke(id);
        }
    }

    private void replace(Access access) {
        List<byte[]> old = batch.list(Keyspace.AUTH, new byte[0], null, Cursor::key);
        old.forEach(key -> batch.delete(Keyspace.AUTH, key));
        for (Access.Row row : access.getRowsList()) {
            batch.put(Keyspace.AUTH, row.getKey().toByteArray(), row.getValue().toByteArray());
        }
    }
}
