package io.metastore.engine;

/** The rows of a state for {@link Engine#restore}. */
public interface SnapshotSource {
    /** The applied index of the state. */
    long appliedIndex();

    /** The term of that entry. */
    long appliedTerm();

    /**
     * Passes all rows to the receiver: keyspaces in the order of their constants, and keys in
     * ascending order. Only a {@link SnapshotFile} with deltas has the history in another order.
     * Values are always whole.
     *
     * @throws CorruptSnapshotException if the source is damaged or incomplete
     */
    void forEach(RowReceiver receiver);

    /** Receives rows. */
    @FunctionalInterface
    interface RowReceiver {
        void row(Keyspace keyspace, byte[] key, byte[] value);
    }
}
