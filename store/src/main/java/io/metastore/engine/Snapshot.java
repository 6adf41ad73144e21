package io.metastore.engine;

/** A stable view of the state after one commit. It never changes. Any thread may use it. */
public interface Snapshot extends View, AutoCloseable {
    /** The applied index of the state. */
    long appliedIndex();

    /** The term of the entry at {@link #appliedIndex()}. */
    long appliedTerm();

    /** Whether {@link #count} is cheap for any number of rows. */
    boolean countsWithoutScan();

    @Override
    void close();
}
