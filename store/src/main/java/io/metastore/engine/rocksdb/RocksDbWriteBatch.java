package io.metastore.engine.rocksdb;

import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.WriteBatch;
import io.metastore.engine.values.Pointer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/**
 * Collects the writes twice: as a RocksDB batch for the commit, and sorted for its own reads.
 * Writes to META also go to the batch of the mirror, which serves all reads of META. Committed rows
 * of LATEST are read from the {@link KeyTrees}, as far as those cover them.
 */
final class RocksDbWriteBatch implements WriteBatch {
    /** A record that was read through the pointer in a row of HISTORY. */
    static final class Move {
        private final byte[] key;
        private final Pointer pointer;
        private final byte[] record;

        Move(byte[] key, Pointer pointer, byte[] record) {
            this.key = key;
            this.pointer = pointer;
            this.record = record;
        }
    }

    private final RocksDbEngine engine;
    private final Database database;
    private final WriteBatch meta;
    private final org.rocksdb.WriteBatch writes = new org.rocksdb.WriteBatch();
    private final Map<Keyspace, UncommittedRows> own = new EnumMap<>(Keyspace.class);
    private final List<BatchCursor> cursors = new ArrayList<>();
    private final List<RowChange> latestChanges = new ArrayList<>();

    /** Those of the commit before this batch. */
    private final KeyTrees trees;

    private final TreeReader reader;
    private final HistoryWrites history;
    private CommitMetadata commitMetadata;

    /**
     * The row of LATEST that was read last. A put usually follows, and needs to know whether the
     * key is new.
     */
    private byte @Nullable [] lastKey;

    private boolean lastExists;
    private long changes;
    private boolean open = true;
    private boolean closed;

    /**
     * @param database the database, which the caller has entered. The batch leaves it when it is
     *     closed
     */
    RocksDbWriteBatch(RocksDbEngine engine, Database database, LiveKeyCache cache) {
        this.engine = engine;
        this.database = database;
        this.trees = database.published().trees();
        this.reader = cache.batchReader(database);
        this.history = new HistoryWrites(database, trees);
        this.meta = database.meta().begin();
        this.commitMetadata = engine.commitMetadata(database);
    }

    @Override
    public void put(Keyspace keyspace, byte[] key, byte[] value) {
        put(keyspace, key, value, value);
    }

    @Override
    public void putShared(Keyspace latest, byte[] key, byte[] historyKey, byte[] value) {
        put(latest, key, value, SharedValue.row(historyKey, value));
    }

    @SuppressWarnings("ReferenceEquality")
    private void put(Keyspace keyspace, byte[] key, byte[] value, byte[] stored) {
        beginWrite();
        try {
            // The database must get no row that the trees lack, so this may only fail first.
            RowChange change =
                    keyspace.role() == Keyspace.LATEST
                            ? RowChange.put(keyspace, key, value, stored, engine.metadata())
                            : null;
            ColumnFamilyHandle family = database.familyForWrites(keyspace);
            if (!history.takes(keyspace, key, stored)) {
                writes.put(family, key, stored);
            }
            if (change != null) {
                latestChanges.add(change);
            }
            if (keyspace == Keyspace.LATEST) {
                countLatest(exists(key) ? 0 : 1);
            }
            ColumnFamilyHandle metadata = database.metadataFamily(keyspace, key);
            if (metadata != null) {
                writes.put(metadata, key, engine.metadata().of(value));
            }
        } catch (RocksDBException e) {
            throw database.failed("write", e);
        }
        if (keyspace.role() == Keyspace.META) {
            meta.put(keyspace, key, value);
            return;
        }
        lastKey = null;
        // The caller might pass the marker of deleted rows as an empty array.
        own(keyspace).put(key, value == UncommittedRows.REMOVED ? new byte[0] : value);
    }

    @Override
    public void delete(Keyspace keyspace, byte[] key) {
        beginWrite();
        try {
            writes.delete(database.familyForWrites(keyspace), key);
            history.removing(keyspace, key);
            if (keyspace.role() == Keyspace.LATEST) {
                latestChanges.add(RowChange.of(keyspace, key, null));
            }
            if (keyspace == Keyspace.LATEST) {
                countLatest(exists(key) ? -1 : 0);
            }
            ColumnFamilyHandle metadata = database.metadataFamily(keyspace, key);
            if (metadata != null) {
                writes.delete(metadata, key);
            }
        } catch (RocksDBException e) {
            throw database.failed("write", e);
        }
        if (keyspace.role() == Keyspace.META) {
            meta.delete(keyspace, key);
            return;
        }
        lastKey = null;
        own(keyspace).remove(key);
    }

    @Override
    public void deleteExisting(Keyspace latest, byte[] key) {
        remember(latest, key, true);
        delete(latest, key);
    }

    /** Replaces a pointer with its record, unless the row has changed since it was read. */
    void moveIntoRow(Keyspace keyspace, Move move) {
        beginWrite();
        if (move.pointer.equals(pointerIn(committedRow(keyspace, move.key)))) {
            try {
                writes.put(database.family(keyspace), move.key, move.record);
            } catch (RocksDBException e) {
                throw database.failed("write", e);
            }
            history.moving(keyspace, move.key, move.pointer);
        }
    }

    @Override
    public int recordBytes(Keyspace history, byte[] key) {
        checkOpen();
        byte[] row =
                written(history, key) == null ? committedRow(history, key) : find(history, key);
        Pointer pointer = pointerIn(row);
        if (pointer != null) {
            return pointer.recordBytes();
        }
        return row == null ? NO_ROW : row.length;
    }

    private byte @Nullable [] committedRow(Keyspace keyspace, byte[] key) {
        return database.has(keyspace) ? database.get(database.family(keyspace), key) : null;
    }

    private static @Nullable Pointer pointerIn(byte @Nullable [] row) {
        return row == null ? null : Pointer.of(ByteBuffer.wrap(row));
    }

    @Override
    public void applied(long index, long term) {
        beginWrite();
        meta.applied(index, term);
        commitMetadata = new CommitMetadata(index, term, commitMetadata.latestRows());
    }

    private void countLatest(int more) {
        commitMetadata =
                new CommitMetadata(
                        commitMetadata.appliedIndex(),
                        commitMetadata.appliedTerm(),
                        commitMetadata.latestRows() + more);
    }

    @Override
    public byte @Nullable [] get(Keyspace keyspace, byte[] key) {
        checkOpen();
        return keyspace.role() == Keyspace.META ? meta.get(keyspace, key) : find(keyspace, key);
    }

    @SuppressWarnings("ReferenceEquality")
    private byte @Nullable [] find(Keyspace keyspace, byte[] key) {
        byte[] written = written(keyspace, key);
        if (written != null) {
            return written == UncommittedRows.REMOVED ? null : written;
        }
        if (keyspace.role() == Keyspace.LEASE) {
            return database.leases().get(database, keyspace, key);
        }
        KeyTree tree = trees.of(keyspace);
        byte[] committed =
                tree.covers(key) ? reader.get(tree, keyspace, key) : database.get(keyspace, key);
        remember(keyspace, key, committed != null);
        return committed;
    }

    @Override
    public byte @Nullable [] getMetadata(Keyspace latest, byte[] key) {
        checkOpen();
        ColumnFamilyHandle family = database.metadataFamily(latest, key);
        if (family == null || written(latest, key) != null) {
            return find(latest, key);
        }
        KeyTree tree = trees.of(latest);
        byte[] committed =
                tree.covers(key) ? TreeReader.getMetadata(tree, key) : database.get(family, key);
        remember(latest, key, committed != null);
        return committed;
    }

    private boolean exists(byte[] key) {
        boolean lookedUp = lastKey != null && Arrays.equals(lastKey, key);
        return lookedUp ? lastExists : getMetadata(Keyspace.LATEST, key) != null;
    }

    private void remember(Keyspace keyspace, byte[] key, boolean exists) {
        if (keyspace == Keyspace.LATEST) {
            lastKey = key;
            lastExists = exists;
        }
    }

    private byte @Nullable [] written(Keyspace keyspace, byte[] key) {
        UncommittedRows writesHere = own.get(keyspace);
        return writesHere == null ? null : writesHere.get(key);
    }

    @Override
    public Cursor scan(Keyspace keyspace, byte[] from, byte @Nullable [] to, Direction direction) {
        checkOpen();
        if (keyspace.role() == Keyspace.META) {
            return meta.scan(keyspace, from, to, direction);
        }
        Bounds bounds = new Bounds(from, to, direction);
        if (bounds.isEmpty()) {
            return EmptyCursor.INSTANCE;
        }
        KeyTree tree = trees.of(keyspace);
        Cursor committed =
                tree.coversUpTo(to)
                        ? reader.scan(tree.rows.walk(from, to, direction), keyspace, true, () -> {})
                        : database.scan(keyspace, from, to, direction);
        return withOwnWrites(keyspace, committed, bounds);
    }

    @Override
    public Cursor scanMetadata(
            Keyspace latest, byte[] from, byte @Nullable [] to, Direction direction) {
        checkOpen();
        ColumnFamilyHandle family = database.metadataFamily(latest, to);
        Bounds bounds = new Bounds(from, to, direction);
        if (family == null || bounds.isEmpty()) {
            return scan(latest, from, to, direction);
        }
        KeyTree tree = trees.of(latest);
        Cursor committed =
                tree.coversUpTo(to)
                        ? reader.scan(tree.rows.walk(from, to, direction), latest, false, () -> {})
                        : DatabaseCursor.open(database, family, null, bounds, () -> {});
        return withOwnWrites(latest, committed, bounds);
    }

    @Override
    public long countUpTo(Keyspace keyspace, byte[] from, byte @Nullable [] to, long max) {
        // The metadata have the same keys as their rows, and are read faster.
        return Cursor.countUpTo(scanMetadata(keyspace, from, to, Direction.FORWARD), max);
    }

    private Cursor withOwnWrites(Keyspace keyspace, Cursor committed, Bounds bounds) {
        UncommittedRows written = own.get(keyspace);
        Cursor rows = written == null ? committed : written.over(committed, bounds);
        BatchCursor cursor = new BatchCursor(this, rows);
        cursors.add(cursor);
        return cursor;
    }

    /** The number of writes. A cursor is invalid after it changes. */
    long changes() {
        return changes;
    }

    void closed(BatchCursor cursor) {
        cursors.remove(cursor);
    }

    @Override
    public void commit() {
        checkOpen();
        open = false;
        engine.commit(database, latestChanges, commitMetadata, this::write);
    }

    /** Returns the size of what it has written. */
    private long write(WriteOptions options) {
        try {
            history.addTo(writes, meta, this::written);
            writes.put(database.ownFamily(), CommitMetadata.KEY, commitMetadata.encode());
            if (database.has(Keyspace.TENANT_LATEST)) {
                writes.put(database.ownFamily(), TwinMetadata.STAMP_KEY, commitMetadata.encode());
            }
            database.rocks().write(options, writes);
        } catch (RocksDBException e) {
            throw database.failed("write", e);
        }
        own.forEach(database.leases()::committed);
        meta.commit();
        return writes.getDataSize();
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        open = false;
        closed = true;
        List.copyOf(cursors).forEach(BatchCursor::close);
        writes.close();
        meta.close();
        engine.endBatch(database);
    }

    private UncommittedRows own(Keyspace keyspace) {
        return own.computeIfAbsent(keyspace, any -> new UncommittedRows());
    }

    private void beginWrite() {
        checkOpen();
        changes++;
    }

    private void checkOpen() {
        if (!open) {
            throw new IllegalStateException("the batch is committed or closed");
        }
    }
}
