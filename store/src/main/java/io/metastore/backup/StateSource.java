package io.metastore.backup;

import io.metastore.engine.Engine;

/** The initial state of a new cluster. */
public interface StateSource extends AutoCloseable {
    /**
     * Loads the state into an empty engine. If this fails, the engine contains an incomplete state
     * and must be discarded.
     */
    void load(Engine engine, RestoreOptions options);

    /** The size of its rows, or more. The largest number if only loading them tells. */
    default long sizeBytes() {
        return Long.MAX_VALUE;
    }

    @Override
    default void close() {}
}
