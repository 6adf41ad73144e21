package io.metastore.engine;

import com.google.common.primitives.Ints;
import org.jspecify.annotations.Nullable;

/**
 * The ordered keyspaces of an engine. The order of the constants is part of the snapshot format.
 */
public enum Keyspace {
    /**
     * Maps each live key to its newest record, a serialized {@code mvccpb.KeyValue}. The {@link
     * #HISTORY} row of the record has the same value, so an engine may store and count it only
     * once.
     */
    LATEST(0),
    /**
     * Maps revisions (main, sub) to the records written at them, with the same rows as etcd's
     * backend.
     */
    HISTORY(1),
    /** Maps user key and descending revision to the kind of change, for reads at past revisions. */
    INDEX(2),
    /** Leases, and the keys attached to each. */
    LEASE(3),
    /** Users, roles and permissions. */
    AUTH(4),
    /** Members of the cluster, by id. */
    MEMBER(5),
    /** Metadata of the state: revisions, cluster id, lease clock and others. */
    META(6),
    /** The twins: the same rows for all tenants but "default". See {@link TenantView}. */
    TENANT_LATEST(7, LATEST),
    TENANT_HISTORY(8, HISTORY),
    TENANT_INDEX(9, INDEX),
    TENANT_LEASE(10, LEASE),
    TENANT_AUTH(11, AUTH),
    TENANT_META(12, META);

    private static final Keyspace[] BY_ID = values();

    private final int id;
    private final @Nullable Keyspace original;

    Keyspace(int id) {
        this(id, null);
    }

    Keyspace(int id, @Nullable Keyspace original) {
        this.id = id;
        this.original = original;
    }

    /** What kind of rows it has: for a twin, the keyspace that it is the twin of. */
    public Keyspace role() {
        return original == null ? this : original;
    }

    public boolean isTwin() {
        return original != null;
    }

    /** The number of the tenant that a row of this keyspace belongs to. */
    public int tenantOf(byte[] key) {
        return isTwin() && key.length >= TenantView.NUMBER_BYTES
                ? Ints.fromByteArray(key)
                : TenantRows.DEFAULT;
    }

    /** Where tenants have these rows. They have no members. */
    Keyspace twin() {
        return switch (this) {
            case LATEST -> TENANT_LATEST;
            case HISTORY -> TENANT_HISTORY;
            case INDEX -> TENANT_INDEX;
            case LEASE -> TENANT_LEASE;
            case AUTH -> TENANT_AUTH;
            case META -> TENANT_META;
            default -> throw new IllegalArgumentException("a tenant has no rows in " + this);
        };
    }

    /**
     * The number of the keyspace in files. The numbers have no gaps and follow the order of the
     * constants.
     */
    public int id() {
        return id;
    }

    /** Returns the keyspace with this number, or null if there is none. */
    public static @Nullable Keyspace ofId(int id) {
        return id >= 0 && id < BY_ID.length ? BY_ID[id] : null;
    }
}
