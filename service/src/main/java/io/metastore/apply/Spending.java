package io.metastore.apply;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.metastore.alarm.AlarmStore;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.command.Allowance;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import io.metastore.mvcc.WriteTxn;
import io.metastore.mvcc.row.MetaRows;
import org.jspecify.annotations.Nullable;

/**
 * Holds one command to its {@link Allowance}, before it changes anything. The size of a tenant
 * differs between members, because each compacts at its own pace. So they compare a sum that only
 * grows: the costs of all writes so far. A proposer allows that sum plus the room that it sees.
 * Apply thread.
 */
public final class Spending {
    /** In the META of a tenant. */
    private static final byte[] WRITTEN = "written".getBytes(US_ASCII);

    /** In the META of the cluster. */
    private static final byte[] KEPT = "kept".getBytes(US_ASCII);

    /** For a command without an allowance. */
    static final Spending FREE = new Spending(Allowance.getDefaultInstance(), null);

    /** Where the sums are, and the alarms of the tenant. */
    record Books(WriteBatch tenant, WriteBatch cluster, AlarmStore alarms) {}

    private final Allowance allowance;
    private final @Nullable Books books;
    private long cost;
    private long kept;
    private long compared;

    Spending(Allowance allowance, @Nullable Books books) {
        this.allowance = allowance;
        this.books = books;
    }

    /** The costs of all writes of a tenant that had an allowance. Any thread. */
    public static long writtenBytes(View tenant) {
        return MetaRows.number(tenant, WRITTEN, 0);
    }

    /** The values that all such writes in the cluster have kept. Any thread. */
    public static long keptBytes(View cluster) {
        return MetaRows.number(cluster, KEPT, 0);
    }

    long revokedBytesMax() {
        return allowance.getRevokedBytesMax() == 0
                ? Long.MAX_VALUE
                : allowance.getRevokedBytesMax();
    }

    /** A compare has read a version. */
    void compared(KeyValue version) {
        if (allowance.getComparedBytesMax() > 0) {
            compared += version.getSerializedSize();
            require(compared <= allowance.getComparedBytesMax(), EtcdError.WRITE_TOO_LARGE);
        }
    }

    /** A put will be carried out. */
    void put(WriteTxn txn, PutRequest put) {
        if (books != null) {
            KeyValue current = put.getIgnoreValue() ? txn.get(put.getKey()) : null;
            long keptBytes = current == null ? 0 : current.getValue().size();
            kept += keptBytes;
            require(kept <= allowance.getKeptBytesMax(), EtcdError.WRITE_TOO_LARGE);
            cost += RequestCosts.stored(put, put.getValue().size() + keptBytes);
        }
    }

    /**
     * Books what has been noted, and more. The command goes ahead then.
     *
     * @throws io.metastore.api.EtcdException if there is no room. A tenant that is full has the
     *     alarm NOSPACE then
     */
    void settle(long moreBytes) {
        if (books == null || cost + moreBytes == 0) {
            return;
        }
        long written = writtenBytes(books.tenant()) + cost + moreBytes;
        if (allowance.getWrittenBytesMax() != 0 && written > allowance.getWrittenBytesMax()) {
            var alarm =
                    AlarmMember.newBuilder()
                            .setMemberID(allowance.getMemberId())
                            .setAlarm(AlarmType.NOSPACE);
            books.alarms().raise(books.tenant(), alarm.build());
            throw EtcdError.NO_SPACE.exception();
        }
        if (kept > 0) {
            long allKept = keptBytes(books.cluster()) + kept;
            require(allKept <= allowance.getAllKeptBytesMax(), EtcdError.NO_SPACE);
            MetaRows.put(books.cluster(), KEPT, allKept);
        }
        if (allowance.getWrittenBytesMax() != 0) {
            MetaRows.put(books.tenant(), WRITTEN, written);
        }
    }

    private static void require(boolean allowed, EtcdError refusal) {
        if (!allowed) {
            throw refusal.exception();
        }
    }
}
