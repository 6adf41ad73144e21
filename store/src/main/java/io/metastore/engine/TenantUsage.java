package io.metastore.engine;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.metastore.api.EtcdError;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a tenant takes. The row exists exactly as long as the tenant does. Its figures may differ
 * between members, because each compacts at its own pace. They are those of whole values, so that
 * they hold in any engine; see {@link Deltas}.
 *
 * @param bytes what counts below level 8: all versions of keys, leases, users and roles
 * @param keys the rows of {@link Keyspace#LATEST}
 * @param storedBytes what counts from level 8 on: all its rows, by {@link #rowBytes}. Until they
 *     have been counted, only the changes
 * @param count 0 if they have been counted. Otherwise it names the attempt to do so
 */
public record TenantUsage(long bytes, long keys, long storedBytes, long count) {
    public static final TenantUsage NONE = new TenantUsage(0, 0, 0, 0);

    /** What a row takes in memory besides its key and its value, with the number of the tenant. */
    private static final int ROW_BYTES = 56;

    /** What the two rows of a deletion take besides that and the key. */
    private static final int DELETION_BYTES = 42;

    /** The count of a row that a program of level 7 has written. */
    private static final long UNCOUNTED = -1;

    /** In the {@link Keyspace#META} of the tenant. */
    private static final byte[] KEY = "usage".getBytes(US_ASCII);

    /** Null if the tenant does not exist in this state of the cluster. */
    public static @Nullable TenantUsage read(View cluster, int number) {
        byte[] row = cluster.get(Keyspace.TENANT_META, TenantView.prefixed(number, KEY));
        if (row == null) {
            return null;
        }
        ByteBuffer fields = ByteBuffer.wrap(row);
        long bytes = fields.getLong();
        long keys = fields.getLong();
        return fields.hasRemaining()
                ? new TenantUsage(bytes, keys, fields.getLong(), fields.getLong())
                : new TenantUsage(bytes, keys, 0, UNCOUNTED);
    }

    public boolean isCounted() {
        return count == 0;
    }

    /**
     * What a row counts. A key that exists counts the rows that its deletion will add, so that
     * deleting needs no room. Its value is that of its last version.
     */
    public static long rowBytes(Keyspace keyspace, byte[] key, int valueBytes) {
        if (keyspace != Keyspace.LATEST) {
            return (long) ROW_BYTES + key.length + valueBytes;
        }
        long bytes = 2L * (ROW_BYTES + key.length) + DELETION_BYTES;
        for (byte one : key) {
            // INDEX escapes them.
            bytes += one == 0 ? 1 : 0;
        }
        return bytes;
    }

    /**
     * Counts the rows of a tenant, unless that has been done. Writes go on meanwhile. Blocks.
     *
     * @param attempt a random number, by which it notices that another state has replaced this one
     */
    public static void count(Engine engine, int number, long attempt) {
        long count = attempt | Long.MIN_VALUE;
        if (!change(engine, number, usage -> !usage.isCounted(), 0, count)) {
            return;
        }
        long missing;
        try (Snapshot state = engine.snapshot()) {
            TenantUsage then = read(state, number);
            if (then == null || then.count != count) {
                return;
            }
            missing = sum(new TenantView(state, number)) - then.storedBytes;
        }
        var _ = change(engine, number, usage -> usage.count == count, missing, 0);
    }

    private static boolean change(
            Engine engine,
            int number,
            Predicate<TenantUsage> expected,
            long moreBytes,
            long count) {
        try (WriteBatch batch = engine.begin()) {
            TenantUsage usage = read(batch, number);
            if (usage == null || !expected.test(usage)) {
                return false;
            }
            new TenantUsage(usage.bytes, usage.keys, usage.storedBytes + moreBytes, count)
                    .write(batch, number);
            batch.commit();
            return true;
        }
    }

    private static long sum(View tenant) {
        long sum = 0;
        for (Keyspace twin : Keyspace.values()) {
            if (twin.isTwin()) {
                try (Cursor rows = tenant.scan(twin.role(), new byte[0], null, Direction.FORWARD)) {
                    while (rows.next()) {
                        boolean isLedger = twin == Keyspace.TENANT_META && isRow(rows.key());
                        sum += isLedger ? 0 : rowBytes(twin.role(), rows.key(), rows.valueBytes());
                    }
                }
            }
        }
        return sum;
    }

    /** The rows of a removed tenant go one by one, so nobody may read them any more. */
    static TenantUsage require(View cluster, int number) {
        TenantUsage usage = read(cluster, number);
        if (usage == null) {
            throw EtcdError.TENANT_GONE.exception();
        }
        return usage;
    }

    /** Lets a tenant exist, without any rows. */
    public static void begin(WriteBatch cluster, int number) {
        NONE.write(cluster, number);
    }

    /** Ends a tenant at once. Its rows are removed later. */
    public static void end(WriteBatch cluster, int number) {
        cluster.delete(Keyspace.TENANT_META, TenantView.prefixed(number, KEY));
        TenantSweep.schedule(cluster, number);
    }

    public static boolean isRow(byte[] key) {
        return Arrays.equals(key, KEY);
    }

    void write(WriteBatch cluster, int number) {
        byte[] row =
                ByteBuffer.allocate(4 * Long.BYTES)
                        .putLong(bytes)
                        .putLong(keys)
                        .putLong(storedBytes)
                        .putLong(count)
                        .array();
        cluster.put(Keyspace.TENANT_META, TenantView.prefixed(number, KEY), row);
    }
}
