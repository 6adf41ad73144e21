package io.metastore.mvcc.row;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import java.util.Arrays;

/**
 * The rows that say that a restored tenant must get its revision before it serves. Members are
 * restored one by one, at different times, so they can agree on it only through their log.
 */
public final class PendingRaise {
    /** The revision with which the tenant was restored. */
    private static final byte[] RESTORED = "raise".getBytes(US_ASCII);

    /** The highest revision that the backup knew of. It may differ between members. */
    private static final byte[] KNOWN = "raise-above".getBytes(US_ASCII);

    private PendingRaise() {}

    /** Marks a state that has just been loaded. */
    public static void mark(Engine tenant) {
        put(tenant, RESTORED, MetaRows.revision(tenant));
    }

    /** Lets the raise, if there is one, exceed a revision of another timeline. */
    public static void exceed(Engine tenant, long revision) {
        if (isDue(tenant) && revision > known(tenant)) {
            put(tenant, KNOWN, revision);
        }
    }

    private static void put(Engine tenant, byte[] name, long revision) {
        try (WriteBatch batch = tenant.begin()) {
            MetaRows.put(batch, name, revision);
            batch.commit();
        }
    }

    /** False once the tenant has been written to, because a raise would then drop its history. */
    public static boolean isDue(View tenant) {
        return MetaRows.number(tenant, RESTORED, 0) == MetaRows.revision(tenant);
    }

    /** The highest revision that clients are known to have seen. */
    public static long known(View tenant) {
        return Math.max(MetaRows.revision(tenant), MetaRows.number(tenant, KNOWN, 0));
    }

    /** Whether a row of META may differ between members. */
    public static boolean isLocal(byte[] key) {
        return Arrays.equals(key, KNOWN);
    }

    public static void clear(WriteBatch tenant) {
        if (tenant.get(Keyspace.META, RESTORED) != null) {
            tenant.delete(Keyspace.META, RESTORED);
            tenant.delete(Keyspace.META, KNOWN);
        }
    }
}
