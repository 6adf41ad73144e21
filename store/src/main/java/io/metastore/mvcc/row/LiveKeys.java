package io.metastore.mvcc.row;

import com.google.protobuf.ByteString;

/** The keys of a range that existed at a past revision, one after the other, as INDEX has them. */
public interface LiveKeys extends AutoCloseable {
    /** Moves to the next key. Returns false if there is none. */
    boolean next();

    ByteString key();

    /** The main revision of the current key's version. */
    long main();

    /** The sub revision of the current key's version. */
    long sub();

    /** Whether the key has not changed since, so that LATEST has the same version. */
    boolean isUnchanged();

    @Override
    void close();
}
