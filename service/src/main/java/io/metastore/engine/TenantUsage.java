package io.metastore.engine;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.metastore.api.EtcdError;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * What a tenant takes. The row exists exactly as long as the tenant does. Its figures may differ
 * between members, because each compacts at its own pace.
 *
 * @param bytes of all versions of keys, of leases, users and roles
 * @param keys the rows of {@link Keyspace#LATEST}
 */
public record TenantUsage(long bytes, long keys) {
    /** In the {@link Keyspace#META} of the tenant. */
    private static final byte[] KEY = "usage".getBytes(US_ASCII);

    /** Null if the tenant does not exist in this state of the cluster. */
    public static @Nullable TenantUsage read(View cluster, int number) {
        byte[] row = cluster.get(Keyspace.TENANT_META, TenantView.prefixed(number, KEY));
        if (row == null) {
            return null;
        }
        ByteBuffer fields = ByteBuffer.wrap(row);
        return new TenantUsage(fields.getLong(), fields.getLong());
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
        new TenantUsage(0, 0).write(cluster, number);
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
        byte[] row = ByteBuffer.allocate(2 * Long.BYTES).putLong(bytes).putLong(keys).array();
        cluster.put(Keyspace.TENANT_META, TenantView.prefixed(number, KEY), row);
    }
}
