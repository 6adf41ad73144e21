package io.metastore.engine;

/**
 * Finds the rows of any tenant by its number, so that no caller has to know where they lie.
 *
 * <p>Those of "default" lie in the plain keyspaces, beside the rows of the cluster itself. Those of
 * all other tenants lie in the twins of these keyspaces; see {@link TenantView}.
 */
public final class TenantRows {
    /** The number of the tenant "default". */
    public static final int DEFAULT = 0;

    private TenantRows() {}

    /** A tenant's part of a state. */
    public static View view(View cluster, int tenant) {
        return tenant == DEFAULT ? cluster : new TenantView(cluster, tenant);
    }

    /**
     * A tenant's part of a batch. Call {@link #end} with it before the whole batch is committed.
     */
    public static WriteBatch batch(WriteBatch cluster, int tenant) {
        return tenant == DEFAULT ? cluster : new TenantBatch(cluster, tenant);
    }

    /** Finishes the writes to a tenant's part of a batch. */
    public static void end(WriteBatch part) {
        if (part instanceof TenantBatch counted) {
            counted.end();
        }
    }

    /**
     * Adds up the values of a keyspace. In a snapshot of the whole cluster, that includes all
     * tenants. Blocks.
     */
    public static long valueBytes(Snapshot state, Keyspace keyspace) {
        long bytes = sum(state, keyspace);
        return state instanceof TenantSnapshot ? bytes : bytes + sum(state, keyspace.twin());
    }

    private static long sum(View state, Keyspace keyspace) {
        long bytes = 0;
        try (Cursor rows = state.scan(keyspace, new byte[0], null, Direction.FORWARD)) {
            while (rows.next()) {
                bytes += rows.valueBytes();
            }
        }
        return bytes;
    }
}
