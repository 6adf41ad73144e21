package io.metastore.engine;

import io.metastore.mvcc.row.IndexKey;
import java.util.List;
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
                sum(tenant, Keyspace.LATEST, row -> 1),
                storedBytes(tenant),
                0);
    }

    /** As the memory engine counts its rows, with the deletion of each key instead of the key. */
    private static long storedBytes(View tenant) {
        long bytes =
                sum(
                        tenant,
                        Keyspace.LATEST,
                        row ->
                                2 * (56 + 12)
                                        + IndexKey.of(row.key(), 0, 0).length
                                        + row.key().length);
        for (Keyspace keyspace :
                List.of(
                        Keyspace.HISTORY,
                        Keyspace.INDEX,
                        Keyspace.LEASE,
                        Keyspace.AUTH,
                        Keyspace.META)) {
            bytes +=
                    sum(
                            tenant,
                            keyspace,
                            row ->
                                    keyspace == Keyspace.META && TenantUsage.isRow(row.key())
                                            ? 0
                                            : 56 + row.key().length + row.value().length);
        }
        return bytes;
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
