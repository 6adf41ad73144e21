package io.metastore.lease;

import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The rows of leases. The key of a lease is its id in eight bytes, and the value is its TTL and its
 * expiry. Each attached key has an empty row after that of its lease, whose key is the lease id
 * followed by the user key. User keys are never empty, so the two kinds of rows cannot collide.
 */
public final class LeaseRows {
    static final byte[] CLOCK = "lease-clock".getBytes(StandardCharsets.US_ASCII);
    static final byte[] EMPTY = {};
    private static final int ID_BYTES = Long.BYTES;

    private LeaseRows() {}

    static byte[] leaseKey(long id) {
        return longBytes(id);
    }

    static byte[] attachmentKey(long id, byte[] key) {
        return ByteBuffer.allocate(ID_BYTES + key.length).putLong(id).put(key).array();
    }

    /** The lease id in the key of a row of either kind. */
    static long idOf(byte[] row) {
        return ByteBuffer.wrap(row).getLong();
    }

    static byte[] encode(Lease lease) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(lease.ttlSeconds())
                .putLong(lease.expiryMillis())
                .array();
    }

    static Lease decode(byte[] key, byte[] value) {
        ByteBuffer row = ByteBuffer.wrap(value);
        return new Lease(ByteBuffer.wrap(key).getLong(), row.getLong(), row.getLong());
    }

    /** Returns a lease in a state, or null if it does not exist. */
    public static @Nullable Lease find(View view, long id) {
        byte[] key = leaseKey(id);
        byte[] value = view.get(Keyspace.LEASE, key);
        return value == null ? null : decode(key, value);
    }

    /** The first lease whose unsigned id is not less than {@code from}, or null. */
    public static @Nullable Lease next(View view, long from) {
        try (Cursor cursor = view.scan(Keyspace.LEASE, leaseKey(from), null, Direction.FORWARD)) {
            return cursor.next() ? decode(cursor.key(), cursor.value()) : null;
        }
    }

    /** The user keys attached to a lease, ascending. */
    public static List<byte[]> attachedKeys(View view, long id) {
        List<byte[]> keys = new ArrayList<>();
        visitKeys(view, id, keys::add);
        return keys;
    }

    /**
     * Passes the user keys attached to a lease to the visitor, ascending, until it returns false.
     */
    public static void visitKeys(View view, long id, Predicate<byte[]> visitor) {
        byte[] first = attachmentKey(id, new byte[1]);
        byte[] end = id == -1L ? null : leaseKey(id + 1);
        try (Cursor cursor = view.scan(Keyspace.LEASE, first, end, Direction.FORWARD)) {
            boolean wanted = true;
            while (wanted && cursor.next()) {
                wanted = visitor.test(userKey(cursor.key()));
            }
        }
    }

    /** The user key in the row of an attached key. */
    static byte[] userKey(byte[] row) {
        return Arrays.copyOfRange(row, ID_BYTES, row.length);
    }

    /** Whether a row is that of an attached key, and not that of a lease. */
    static boolean isAttachment(byte[] row) {
        return row.length > ID_BYTES;
    }

    /** The first user key attached to a lease that is not less than {@code from}, or null. */
    public static byte @Nullable [] attachedKey(View view, long id, byte[] from) {
        byte[] first = attachmentKey(id, from.length == 0 ? new byte[1] : from);
        byte[] end = id == -1L ? null : leaseKey(id + 1);
        try (Cursor cursor = view.scan(Keyspace.LEASE, first, end, Direction.FORWARD)) {
            return cursor.next() ? userKey(cursor.key()) : null;
        }
    }

    /** All leases in a state, in ascending order of their unsigned ids. */
    public static List<Lease> all(View view) {
        List<Lease> leases = new ArrayList<>();
        forEach(view, leases::add);
        return leases;
    }

    /** Receives one lease after the other. */
    public interface Visitor<E extends Exception> {
        void visit(Lease lease) throws E;
    }

    /** Visits the leases in the order of {@link #all}, without keeping them in memory. */
    public static <E extends Exception> void forEach(View view, Visitor<E> visitor) throws E {
        try (Cursor cursor = view.scan(Keyspace.LEASE, EMPTY, null, Direction.FORWARD)) {
            while (cursor.next()) {
                if (cursor.key().length == ID_BYTES) {
                    visitor.visit(decode(cursor.key(), cursor.value()));
                }
            }
        }
    }

    /** The lease clock in a state. */
    public static long clock(View view) {
        byte[] value = view.get(Keyspace.META, CLOCK);
        return value == null ? 0 : ByteBuffer.wrap(value).getLong();
    }

    static byte[] longBytes(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }
}
