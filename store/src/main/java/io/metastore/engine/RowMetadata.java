package io.metastore.engine;

/**
 * Extracts the metadata that an engine on disk stores separately for each row of {@link
 * Keyspace#LATEST}. It is so small that the metadata of all keys fits in memory even if the rows do
 * not, and that compacting it is cheap.
 */
@FunctionalInterface
public interface RowMetadata {
    /**
     * Returns the metadata of a row. It depends only on the value.
     *
     * @throws EngineException if the value is not a valid row
     */
    byte[] of(byte[] value);
}
