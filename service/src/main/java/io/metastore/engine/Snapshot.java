package io.metastore.engine;

import org.jspecify.annotations.Nullable;

/** A stable view of the state after one commit. It never changes. Any thread may use it. */
public interface Snapshot extends View, AutoCloseable {
    /** The applied index of the state. */
    long appliedIndex();

    /** The term of the entry at {@link #appliedIndex()}. */
    long appliedTerm();

    /** Whether {@link #count} is cheap for any number of rows. */
    default boolean countsWithoutScan() {
        return false;
    }

    @Override
    void close();

    /** Like {@link #getMetadata}, in the twin of LATEST. */
    default byte @Nullable [] getTwinMetadata(byte[] key) {
        return get(Keyspace.TENANT_LATEST, key);
    }

    /** Like {@link #scanMetadata}, in the twin of LATEST. */
    default Cursor scanTwinMetadata(byte[] from, byte[] to, Direction direction) {
        return scan(Keyspace.TENANT_LATEST, from, to, direction);
    }
}
