package io.metastore.mvcc;

import java.util.function.Function;

/**
 * A state that stays open over several reads, as far as the engine can afford. One thread at a time
 * reads, and any may close it.
 */
public interface HeldState extends AutoCloseable {
    /** Reads the state of the first read, or a newer one if that had to be released. */
    <T> T read(Function<ReadTxn, T> reader);

    @Override
    void close();
}
