package io.metastore.mvcc.row;

import com.google.protobuf.ByteString;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the keys of a range that existed at a past revision, in key order.
 *
 * <p>The rows of a key are sorted newest first, so the first one at or below the revision is the
 * right one. The walk skips other versions one by one. After {@link #STRIDE} of them it starts a
 * new scan behind the rest, so that a key with a long history costs no more than others.
 */
public final class IndexWalk implements LiveKeys {
    private static final int STRIDE = 8;

    private final View view;
    private final long revision;
    private final long rowsMax;
    private byte @Nullable [] to;
    private Cursor cursor;
    private byte @Nullable [] decided;

    /** The last row that was passed because it is above the revision. */
    private byte @Nullable [] newer;

    private int readOver;
    private long rows;
    private boolean stopped;

    public IndexWalk(View view, KeyRange range, long revision) {
        this(view, range, revision, Long.MAX_VALUE);
    }

    /**
     * @param rowsMax how many rows the walk may read before it stops; more than one key needs
     */
    public IndexWalk(View view, KeyRange range, long revision, long rowsMax) {
        this.view = view;
        this.revision = revision;
        this.rowsMax = rowsMax;
        this.to = range.indexTo();
        this.cursor = view.scan(Keyspace.INDEX, range.indexFrom(), to, Direction.FORWARD);
    }

    /** Continues in another range. */
    public void seek(KeyRange range) {
        cursor.close();
        decided = null;
        readOver = 0;
        to = range.indexTo();
        cursor = view.scan(Keyspace.INDEX, range.indexFrom(), to, Direction.FORWARD);
    }

    /** Moves to the next live key. Returns false if there is none, or if the walk has stopped. */
    @Override
    public boolean next() {
        while (cursor.next()) {
            byte[] row = cursor.key();
            rows++;
            if (decided != null && IndexKey.sameKey(row, decided)) {
                readOver(IndexKey.afterSameKey(row));
            } else if (rows > rowsMax) {
                stopped = true;
                return false;
            } else if (IndexKey.main(row) > revision) {
                newer = row;
                readOver(IndexKey.sameKeyAtMost(row, revision));
            } else {
                decided = row;
                readOver = 0;
                if (ChangeKind.ofRow(cursor.value()) == ChangeKind.PUT) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether the walk has read all the rows that it may, and is at a key it has not decided. */
    public boolean isStopped() {
        return stopped;
    }

    @Override
    public ByteString key() {
        return IndexKey.userKey(cursor.key());
    }

    @Override
    public long main() {
        return IndexKey.main(cursor.key());
    }

    @Override
    public long sub() {
        return IndexKey.sub(cursor.key());
    }

    @Override
    public boolean isUnchanged() {
        return newer == null || !IndexKey.sameKey(cursor.key(), newer);
    }

    private void readOver(byte[] target) {
        if (++readOver < STRIDE) {
            return;
        }
        readOver = 0;
        cursor.close();
        boolean pastEnd = to != null && Arrays.compareUnsigned(target, to) > 0;
        cursor = view.scan(Keyspace.INDEX, pastEnd ? to : target, to, Direction.FORWARD);
    }

    @Override
    public void close() {
        cursor.close();
    }
}
