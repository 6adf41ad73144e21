package io.metastore.lease;

import com.google.protobuf.ByteString;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import org.jspecify.annotations.Nullable;

/**
 * Walks over the keys of all leases, in the order of the unsigned lease ids, and stops after a
 * number of rows. Used by one thread, which must close it.
 */
public final class AttachmentWalk implements AutoCloseable {
    private static final ByteString SUCCESSOR = ByteString.copyFrom(new byte[1]);

    private final Cursor cursor;
    private int rowsLeft;

    /**
     * @param place where to begin, from {@link #place} or {@link #stoppedAt}; empty for the first
     * @param rowsMax how many rows the walk may read before it stops
     */
    public AttachmentWalk(View view, ByteString place, int rowsMax) {
        this.cursor = view.scan(Keyspace.LEASE, place.toByteArray(), null, Direction.FORWARD);
        this.rowsLeft = rowsMax;
    }

    /** Moves to the next key. Returns false if there is none, or if the walk has stopped. */
    public boolean next() {
        while (rowsLeft > 0 && cursor.next()) {
            rowsLeft--;
            if (LeaseRows.isAttachment(cursor.key())) {
                return true;
            }
        }
        return false;
    }

    /** The lease of the current key. */
    public long lease() {
        return LeaseRows.idOf(cursor.key());
    }

    /** The current key. */
    public ByteString key() {
        return ByteString.copyFrom(LeaseRows.userKey(cursor.key()));
    }

    /** Where a new walk must begin to show the current key again. */
    public ByteString place() {
        return ByteString.copyFrom(cursor.key());
    }

    /** Where a new walk must begin to continue, or null if this one has seen everything. */
    public @Nullable ByteString stoppedAt() {
        return rowsLeft > 0 ? null : place().concat(SUCCESSOR);
    }

    @Override
    public void close() {
        cursor.close();
    }
}
