package io.metastore.engine.rocksdb;

import io.metastore.engine.Cursor;
import io.metastore.engine.Outline;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/**
 * Scans a column family between two bounds. RocksDB knows the bounds, so it does not search for
 * rows beyond them. Values are only read on demand.
 */
final class DatabaseCursor implements Cursor {
    private static final byte[] NONE = {};
    private static final long HISTORY_READ_BYTES = 256 << 10;

    private final Database database;
    private final Bounds bounds;
    private final Runnable closed;
    private final @Nullable Slice lower;
    private final @Nullable Slice upper;
    private final ReadOptions options;
    private final RocksIterator rows;
    private State state = State.NEW;
    private byte @Nullable [] key;
    private byte @Nullable [] value;
    private byte[] lent = NONE;

    private enum State {
        NEW,
        ON_ROW,
        ENDED,
        CLOSED
    }

    private DatabaseCursor(
            Database database,
            ColumnFamilyHandle family,
            org.rocksdb.@Nullable Snapshot snapshot,
            Bounds bounds,
            Runnable closed) {
        this.database = database;
        this.bounds = bounds;
        this.closed = closed;
        byte[] to = bounds.to();
        this.lower = bounds.from().length == 0 ? null : new Slice(bounds.from());
        this.upper = to == null ? null : new Slice(to);
        this.options = new ReadOptions();
        if (database.histories().contains(family)) {
            // Scans of it read each row once, and would displace what requests need.
            options.setFillCache(false).setReadaheadSize(HISTORY_READ_BYTES);
        }
        if (bounds.skipsMax() != Bounds.ANY_SKIPS) {
            options.setMaxSkippableInternalKeys(bounds.skipsMax())
                    .setReadTier(database.diskWaits.briefTier());
        }
        if (snapshot != null) {
            options.setSnapshot(snapshot);
        }
        if (lower != null) {
            options.setIterateLowerBound(lower);
        }
        if (upper != null) {
            options.setIterateUpperBound(upper);
        }
        this.rows = database.rocks().newIterator(family, options);
    }

    /**
     * @param snapshot the snapshot to read, or null for the newest commit
     * @param closed called once when the cursor has released the database
     */
    static Cursor open(
            Database database,
            ColumnFamilyHandle family,
            org.rocksdb.@Nullable Snapshot snapshot,
            Bounds bounds,
            Runnable closed) {
        if (bounds.isEmpty()) {
            closed.run();
            return EmptyCursor.INSTANCE;
        }
        try {
            return new DatabaseCursor(database, family, snapshot, bounds, closed);
        } catch (RuntimeException e) {
            closed.run();
            throw e;
        }
    }

    @Override
    public boolean next() {
        if (state == State.ENDED || state == State.CLOSED) {
            return false;
        }
        move();
        return arrive();
    }

    @Override
    public boolean skipTo(byte[] target) {
        checkOnRow();
        rows.seek(target);
        return arrive();
    }

    private boolean arrive() {
        key = null;
        value = null;
        if (rows.isValid()) {
            return true;
        }
        state = State.ENDED;
        try {
            rows.status();
        } catch (RocksDBException e) {

            throw database.failed("read", e);
        }
        return false;
    }

    private void move() {
        if (state == State.NEW) {
            state = State.ON_ROW;
            if (bounds.forward()) {
                rows.seekToFirst();
            } else {
                rows.seekToLast();
            }
        } else if (bounds.forward()) {
            rows.next();
        } else {
            rows.prev();
        }
    }

    @Override
    public byte[] key() {
        checkOnRow();
        byte[] current = key;
        if (current == null) {
            current = rows.key();
            key = current;
        }
        return current;
    }

    @Override
    public byte[] value() {
        checkOnRow();
        byte[] current = value;
        if (current == null) {
            current = rows.value();
            value = current;
        }
        return current;
    }

    @Override
    public ByteBuffer borrowValue() {
        checkOnRow();
        int bytes = rows.value(lent);
        if (bytes > lent.length) {
            lent = new byte[bytes + bytes / 4];
            rows.value(lent);
        }
        return ByteBuffer.wrap(lent, 0, bytes);
    }

    @Override
    public ByteBuffer peekValue() {
        return ByteBuffer.wrap(value());
    }

    @Override
    public @Nullable Outline outline() {
        return null;
    }

    @Override
    public boolean isWorthSharing() {
        return false;
    }

    @Override
    public int valueBytes() {
        checkOnRow();
        // Copies as much of the value as there is room for, and returns the size of all of it.
        return value == null ? rows.value(ByteBuffer.allocate(0)) : value.length;
    }

    private void checkOnRow() {
        if (state != State.ON_ROW) {
            throw new IllegalStateException("the cursor is not on a row");
        }
    }

    @Override
    public void close() {
        if (state == State.CLOSED) {
            return;
        }
        state = State.CLOSED;
        rows.close();
        options.close();
        if (lower != null) {
            lower.close();
        }
        if (upper != null) {
            upper.close();
        }
        closed.run();
    }
}
