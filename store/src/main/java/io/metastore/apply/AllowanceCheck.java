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
 * Holds one command to the {@link Allowance} that its proposer has attached, before it changes
 * anything. All members come to the same result, because they compare running totals and no sizes.
 * The package {@code node.limits} explains that with an example. Apply thread.
 */
public final class AllowanceCheck {
    /** The command needs more room than its proposer has seen, and has changed nothing. */
    public static final class Exceeded extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final long costBytes;

        public Exceeded(long costBytes) {
            super("a write exceeds its allowance", null, false, false);
            this.costBytes = costBytes;
        }

        public long costBytes() {
            return costBytes;
        }
    }

    /** In the META of a tenant. */
    private static final byte[] WRITTEN = "written".getBytes(US_ASCII);

    /** In the META of the cluster. */
    private static final byte[] KEPT = "kept".getBytes(US_ASCII);

    /** For a command without an allowance. */
    static final AllowanceCheck NONE = new AllowanceCheck(Allowance.getDefaultInstance(), null);

    /** Where the sums are, and the alarms of the tenant. */
    record Books(WriteBatch tenant, WriteBatch cluster, AlarmStore alarms) {}

    private final Allowance allowance;
    private final @Nullable Books books;
    private long cost;
    private long kept;
    private long compared;

    AllowanceCheck(Allowance allowance, @Nullable Books books) {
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
     * Adds the cost of the noted puts, and so much more, to the running totals. The command goes
     * ahead then.
     *
     * @throws Exceeded if a total would exceed the allowance
     */
    void settle(long moreBytes) {
        if (books == null || cost + moreBytes == 0) {
            return;
        }
        long written = writtenBytes(books.tenant()) + cost + moreBytes;
        if (allowance.getWrittenBytesMax() != 0 && written > allowance.getWrittenBytesMax()) {
            if (allowance.getMemberId() != 0) {
                raiseAlarm(books);
                throw EtcdError.NO_SPACE.exception();
            }
            throw new Exceeded(cost + moreBytes);
        }
        if (kept > 0) {
            long allKept = keptBytes(books.cluster()) + kept;
            if (allKept > allowance.getAllKeptBytesMax()) {
                throw new Exceeded(cost + moreBytes);
            }
            MetaRows.put(books.cluster(), KEPT, allKept);
        }
        if (allowance.getWrittenBytesMax() != 0) {
            MetaRows.put(books.tenant(), WRITTEN, written);
        }
    }

    /** Members of level 8 do that at once, so all must until the level is raised. */
    private void raiseAlarm(Books of) {
        AlarmMember alarm =
                AlarmMember.newBuilder()
                        .setMemberID(allowance.getMemberId())
                        .setAlarm(AlarmType.NOSPACE)
                        .build();
        of.alarms().raise(of.tenant(), alarm);
    }

    private static void require(boolean allowed, EtcdError refusal) {
        if (!allowed) {
            throw refusal.exception();
        }
    }
}
