package io.metastore.engine.rocksdb;

import io.metastore.engine.Keyspace;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The committed rows of those leases that a batch has read. Each keepalive and each put with a
 * lease reads such a row. They take about 100 bytes each, and every lease is on the heap anyway.
 * The rows of attached keys have longer keys, and are left out. Confined to the open batch.
 */
final class LeaseCache {
    private final Map<Long, byte[]> rows = new HashMap<>();

    /** Returns a committed row of {@link Keyspace#LEASE}. */
    byte @Nullable [] get(Database database, byte[] key) {
        return key.length == Long.BYTES
                ? rows.computeIfAbsent(id(key), id -> database.get(Keyspace.LEASE, key))
                : database.get(Keyspace.LEASE, key);
    }

    /**
     * @param value the row as it has been committed, or {@link UncommittedRows#REMOVED}
     */
    void committed(byte[] key, byte[] value) {
        if (key.length == Long.BYTES) {
            rows.computeIfPresent(
                    id(key), (id, before) -> value == UncommittedRows.REMOVED ? null : value);
        }
    }

    private static long id(byte[] key) {
        return ByteBuffer.wrap(key).getLong();
    }
}
