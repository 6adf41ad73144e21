package io.metastore.etcdwal;

import io.metastore.etcdwal.format.WalEntry;
import io.metastore.etcdwal.format.WalSnapshot;
import io.metastore.etcdwal.format.WalState;

/** Receives the records of a log in order. */
public interface WalListener {
    /** An entry. It replaces previous entries with the same or a higher index. */
    default void entry(WalEntry entry) {}

    /** The new hard state of Raft. */
    default void state(WalState state) {}

    /** A snapshot includes all entries up to its index. */
    default void snapshot(WalSnapshot snapshot) {}

    /** Reports the progress. */
    default void read(long bytes, long total) {}
}
