package io.metastore.disk;

import java.io.IOException;
import java.nio.ByteBuffer;

/** The destination of a snapshot, which becomes visible only when it is complete. */
public interface SnapshotTarget extends AutoCloseable {
    /** Writes all remaining bytes of the buffer. */
    void write(ByteBuffer bytes) throws IOException;

    /** Completes the snapshot. Replaces an existing one with the same name. */
    void complete() throws IOException;

    /** Discards the snapshot if it is incomplete. */
    @Override
    void close() throws IOException;
}
