package io.metastore.mvcc;

import com.google.protobuf.UnsafeByteOperations;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.EngineException;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.mvcc.row.KeyMetadata;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.mvcc.row.Records;
import java.util.Arrays;

/** A cursor over LATEST, which is also the version of its current row. Used by one thread. */
final class LatestRows implements StoredVersion, AutoCloseable {
    /** For a key that is further away than so many rows, a search is faster than more steps. */
    private static final int STEPS_MAX = 8;

    private final Cursor cursor;
    private final Direction direction;
    private final boolean values;

    /**
     * @param values whether the versions have their values
     */
    LatestRows(View view, KeyRange range, Direction direction, boolean values) {
        this.direction = direction;
        this.values = values;
        cursor =
                values
                        ? view.scan(Keyspace.LATEST, range.from(), range.to(), direction)
                        : view.scanMetadata(Keyspace.LATEST, range.from(), range.to(), direction);
    }

    boolean next() {
        return cursor.next();
    }

    /** Moves on to a key that INDEX calls live. */
    void moveTo(byte[] key) {
        boolean onRow = cursor.next();
        for (int steps = 1; onRow && isBefore(key); steps++) {
            onRow =
                    (steps < STEPS_MAX || direction == Direction.BACKWARD)
                            ? cursor.next()
                            : cursor.skipTo(key);
        }
        if (!onRow || !Arrays.equals(cursor.key(), key)) {
            throw new EngineException("the index has a live key that the newest state lacks");
        }
    }

    private boolean isBefore(byte[] key) {
        int order = Arrays.compareUnsigned(cursor.key(), key);
        return direction == Direction.FORWARD ? order < 0 : order > 0;
    }

    @Override
    public KeyValue read() {
        return values
                ? Records.parse(cursor.value())
                : KeyMetadata.parse(cursor.peekValue())
                        .withKey(UnsafeByteOperations.unsafeWrap(cursor.key()));
    }

    @Override
    public KeyValue peek() {
        return values ? Records.parse(cursor.peekValue()) : read();
    }

    @Override
    public int bytes() {
        return values ? cursor.valueBytes() : read().getSerializedSize();
    }

    @Override
    public void close() {
        cursor.close();
    }
}
