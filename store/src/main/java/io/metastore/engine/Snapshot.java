package io.metastore.engine;

/** A stable view of the state after one commit. It never changes. Any thread may use it. */
public interface Snapshot extends View, AutoCloseable {
    /** The applied index of the state. */
    long appliedIndex();

    /** The term of the entry at {@link #appliedIndex()}. */
    long appliedTerm();

    /** Whether {@link #count} is cheap for any number of rows of {@link Keyspace#LATEST}. */
    boolean countsWithoutScan();

    /** Whether the whole state is in memory, with all values and their history. */
    boolean isInMemory();

    /**
     * Makes later reads pass by the {@link KeyCache}. That is for a long pass over all rows, which
     * should find damaged files, and whose cursor would keep the keys in memory as they were.
     */
    void skipKeyCache();

    @Override
    void close();
}
