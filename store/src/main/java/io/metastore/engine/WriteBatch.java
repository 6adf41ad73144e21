package io.metastore.engine;

/**
 * The open transaction of the writer. Its reads see its own writes. Other readers see them after
 * {@link #commit()}, all at once. Confined to the thread that opened it.
 *
 * <p>The next write invalidates all cursors of the batch: {@link Cursor#next} then throws {@link
 * IllegalStateException}, but the current row is still readable. After {@link #commit()}, only
 * {@link #close()} is allowed.
 */
public interface WriteBatch extends View, AutoCloseable {
    /** What {@link #recordBytes} returns if there is no row. */
    int NO_ROW = -1;

    /**
     * The size of a record, which some engines know without reading or rebuilding it.
     *
     * @param history HISTORY or its twin
     */
    int recordBytes(Keyspace history, byte[] key);

    /** Writes a row. The caller must not modify the arrays afterwards. */
    void put(Keyspace keyspace, byte[] key, byte[] value);

    /**
     * Writes a row of {@link Keyspace#LATEST} whose value the engine need not store again. Programs
     * below the level of large stores cannot read the result.
     *
     * @param latest LATEST or its twin
     * @param historyKey a row of {@link Keyspace#HISTORY} with this value. The commit must have it,
     *     and it must stay as it is until this row has been replaced or deleted
     */
    void putShared(Keyspace latest, byte[] key, byte[] historyKey, byte[] value);

    /** Deletes a row, if it exists. */
    void delete(Keyspace keyspace, byte[] key);

    /**
     * Deletes a row of {@link Keyspace#LATEST} that the caller has found in this batch. Whoever
     * counts these rows need not look it up again.
     *
     * @param latest LATEST or its twin
     */
    void deleteExisting(Keyspace latest, byte[] key);

    /**
     * Sets the applied index and term of the state after this batch.
     *
     * @throws IllegalArgumentException if the index or the term would decrease
     */
    void applied(long index, long term);

    /** Makes all changes visible in one step. */
    void commit();

    /** Discards uncommitted changes and releases the engine for the next writer. */
    @Override
    void close();
}
