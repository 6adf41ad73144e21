package io.metastore.engine;

import java.nio.ByteBuffer;

/** The history of a state with its deltas, for version 2 of a {@link SnapshotFile}. */
public interface EncodedHistory {
    /** How the value of a row is stored. The order of the constants is part of the format. */
    enum Form {
        WHOLE,
        /** A delta without a base. */
        COMPRESSED,
        /** A delta whose base is the value of the row before it. */
        DELTA
    }

    /** Receives rows as they are stored. */
    @FunctionalInterface
    interface Receiver {
        void row(Keyspace keyspace, byte[] key, Form form, ByteBuffer stored);
    }

    /**
     * Passes on each row once, chain by chain. A chain begins with its newest version.
     *
     * @param history {@link Keyspace#HISTORY} or its twin
     */
    void forEach(Keyspace history, Receiver receiver);
}
