package io.metastore.mvcc;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.mvcc.row.Records;
import org.jspecify.annotations.Nullable;

/** Walks over the keys of the newest state. Each row is a live key. */
final class LatestWalk implements KeyWalk {
    private final View view;
    private final long rowsMax;
    private Cursor cursor;
    private long rows;
    private boolean stopped;

    LatestWalk(View view, KeyRange range, long rowsMax) {
        this.view = view;
        this.rowsMax = rowsMax;
        this.cursor = open(view, range);
    }

    private static Cursor open(View view, KeyRange range) {
        return view.scan(Keyspace.LATEST, range.from(), range.to(), Direction.FORWARD);
    }

    @Override
    public boolean next() {
        if (!cursor.next()) {
            return false;
        }
        stopped = ++rows > rowsMax;
        return !stopped;
    }

    @Override
    public ByteString key() {
        return UnsafeByteOperations.unsafeWrap(cursor.key());
    }

    @Override
    public long modRevision() {
        return new LatestVersions(view).metadata(cursor.key()).modRevision();
    }

    @Override
    public KeyValue version() {
        return Records.parse(cursor.value());
    }

    @Override
    public void seek(KeyRange range) {
        cursor.close();
        cursor = open(view, range);
    }

    @Override
    public @Nullable ByteString stoppedAt() {
        return stopped ? key() : null;
    }

    @Override
    public void close() {
        cursor.close();
    }
}
