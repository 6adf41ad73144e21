package io.metastore.engine.rocksdb;

import io.metastore.engine.Keyspace;
import io.metastore.engine.TenantView;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The committed rows of those leases that a batch has read. Each keepalive and each put with a
 * lease reads such a row. They take about 160 bytes each, and every lease is on the heap anyway.
 * The rows of attached keys have longer keys, and are left out. Confined to the open batch.
 */
final class LeaseCache {
    /** They then take a fiftieth of the heap. */
    private static final long ROWS_MAX = Runtime.getRuntime().maxMemory() / 8192;

    /** The keys of the two keyspaces differ in length, so one map serves both. */
    private final Map<ByteBuffer, byte[]> rows = new HashMap<>();

    /** Returns a committed row of {@link Keyspace#LEASE} or its twin. */
    byte @Nullable [] get(Database database, Keyspace keyspace, byte[] key) {
        if (rows.size() >= ROWS_MAX) {
            rows.clear();
        }
        return isOfLease(keyspace, key)
                ? rows.computeIfAbsent(ByteBuffer.wrap(key), missing -> database.get(keyspace, key))
                : database.get(keyspace, key);
    }

    /** Follows what a batch has committed to any keyspace. */
    void committed(Keyspace keyspace, UncommittedRows written) {
        if (keyspace.role() == Keyspace.LEASE) {
            written.forEach((key, value) -> committed(keyspace, key, value));
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private void committed(Keyspace keyspace, byte[] key, byte[] value) {
        if (isOfLease(keyspace, key)) {
            rows.computeIfPresent(
                    ByteBuffer.wrap(key),
                    (same, before) -> value == UncommittedRows.REMOVED ? null : value);
        }
    }

    private static boolean isOfLease(Keyspace keyspace, byte[] key) {
        return key.length == Long.BYTES + (keyspace.isTwin() ? TenantView.NUMBER_BYTES : 0);
    }
}
