package io.metastore.mvcc.row;

import com.google.protobuf.ByteString;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;

/**
 * Like {@link IndexWalk}, from the last key to the first. In this direction the rows of a key come
 * oldest first, so the right one is the last at or below the revision.
 */
public final class BackwardIndexWalk implements LiveKeys {
    private final Cursor cursor;
    private final long revision;
    private boolean begun;

    /** Whether the cursor is on the oldest row of a key that has not been looked at. */
    private boolean onRow;

    private byte[] found = {};
    private boolean unchanged;

    public BackwardIndexWalk(View view, KeyRange range, long revision) {
        this.revision = revision;
        cursor = view.scan(Keyspace.INDEX, range.indexFrom(), range.indexTo(), Direction.BACKWARD);
    }

    @Override
    public boolean next() {
        if (!begun) {
            begun = true;
            onRow = cursor.next();
        }
        while (onRow) {
            if (passKey()) {
                return true;
            }
        }
        return false;
    }

    /** Reads all rows of one key, and returns whether it existed at the revision. */
    private boolean passKey() {
        byte[] oldest = cursor.key();
        boolean live = false;
        do {
            unchanged = IndexKey.main(cursor.key()) <= revision;
            if (unchanged) {
                found = cursor.key();
                live = ChangeKind.ofRow(cursor.value()) == ChangeKind.PUT;
            }
            onRow = cursor.next();
        } while (onRow && IndexKey.sameKey(cursor.key(), oldest));
        return live;
    }

    @Override
    public ByteString key() {
        return IndexKey.userKey(found);
    }

    @Override
    public long main() {
        return IndexKey.main(found);
    }

    @Override
    public long sub() {
        return IndexKey.sub(found);
    }

    @Override
    public boolean isUnchanged() {
        return unchanged;
    }

    @Override
    public void close() {
        cursor.close();
    }
}
