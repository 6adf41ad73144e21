package io.metastore.engine;

import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Counts the rows of a tenant one by one. */
public final class TenantSizes {
    private static final byte[] FIRST = {};

    private TenantSizes() {}

    /** What its row of usage has to say. */
    public static TenantUsage recount(View cluster, int number) {
        View tenant = new TenantView(cluster, number);
        return new TenantUsage(
                sum(tenant, Keyspace.HISTORY, row -> row.value().length + 200)
                        + sum(tenant, Keyspace.LEASE, TenantSizes::bytes)
                        + sum(tenant, Keyspace.AUTH, TenantSizes::bytes),
                sum(tenant, Keyspace.LATEST, row -> 1));
    }

    /** In all keyspaces, also after its removal. */
    public static long rows(View cluster, int number) {
        return Stream.of(Keyspace.values())
                .filter(Keyspace::isTwin)
                .mapToLong(twin -> sum(new TenantView(cluster, number), twin.role(), row -> 1))
                .sum();
    }

    private static long bytes(Cursor row) {
        return row.key().length + row.value().length + 50L;
    }

    private static long sum(View tenant, Keyspace keyspace, ToLongFunction<Cursor> figure) {
        long sum = 0;
        try (Cursor rows = tenant.scan(keyspace, FIRST, null, Direction.FORWARD)) {
            while (rows.next()) {
                sum += figure.applyAsLong(rows);
            }
        }
        return sum;
    }
}
