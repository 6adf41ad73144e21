package io.metastore.mvcc;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.mvcc.row.KeyRange;
import org.jspecify.annotations.Nullable;

/**
 * Walks over the live keys of a range at one revision, in key order, and can jump ahead. A walk
 * reads a limited number of rows and then stops, because it may have to pass over many deleted
 * keys. Used by one thread, which must close it.
 */
public sealed interface KeyWalk extends AutoCloseable permits LatestWalk, PastWalk {
    /** Moves to the next key. Returns false at the end of the range, or if the walk has stopped. */
    boolean next();

    /** The current key. */
    ByteString key();

    /** The mod revision of the current key. Cheaper than reading the whole version. */
    long modRevision();

    /** The version of the current key. */
    KeyValue version();

    /** Continues in another range, which must not be empty. */
    void seek(KeyRange range);

    /** The key at which a new walk must start to continue, or null if this one has not stopped. */
    @Nullable ByteString stoppedAt();

    @Override
    void close();
}
