package io.metastore.mvcc.hash;

import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.WriteBatch;
import io.metastore.mvcc.row.BigEndian;
import io.metastore.mvcc.row.MetaRows;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The batch of one log entry, which keeps the row {@link MetaRows#WRITES} up as it is written to.
 * That row is a sum of the CRC32C of rows: plus every row added to HISTORY, LEASE and AUTH, minus
 * every row replaced or deleted in LEASE and AUTH. So it depends on how the state has changed, not
 * on the order or the number of the writes that changed it. It begins at 0, whatever the state
 * holds, and compactions leave it as it is.
 *
 * <p>Members compare this number, so its calculation may only change with a level. Confined to the
 * thread of the batch.
 */
public final class RunningHash implements WriteBatch {
    private final WriteBatch batch;
    private final byte @Nullable [] before;
    private final CRC32C checksum = new CRC32C();
    private long added;

    /** Only passes the writes on if the state has no running hash. */
    public RunningHash(WriteBatch batch) {
        this.batch = batch;
        this.before = batch.get(Keyspace.META, MetaRows.WRITES);
    }

    /** Gives the state a running hash from the next entry on, unless it has one. */
    public static void begin(WriteBatch batch) {
        if (batch.get(Keyspace.META, MetaRows.WRITES) == null) {
            MetaRows.put(batch, MetaRows.WRITES, 0);
        }
    }

    /** Stores the hash. No write may follow. */
    public void end() {
        if (before != null && added != 0) {
            MetaRows.put(batch, MetaRows.WRITES, BigEndian.get(before, 0) + added);
        }
    }

    @Override
    public void put(Keyspace keyspace, byte[] key, byte[] value) {
        add(keyspace, key, value);
        batch.put(keyspace, key, value);
    }

    @Override
    public void putShared(Keyspace latest, byte[] key, byte[] historyKey, byte[] value) {
        batch.putShared(latest, key, historyKey, value);
    }

    @Override
    public int recordBytes(Keyspace history, byte[] key) {
        return batch.recordBytes(history, key);
    }

    @Override
    public void delete(Keyspace keyspace, byte[] key) {
        add(keyspace, key, null);
        batch.delete(keyspace, key);
    }

    @Override
    public void deleteExisting(Keyspace latest, byte[] key) {
        batch.deleteExisting(latest, key);
    }

    private void add(Keyspace keyspace, byte[] key, byte @Nullable [] value) {
        if (before == null) {
            return;
        }
        if (keyspace == Keyspace.HISTORY) {
            added += hash(keyspace, key, value);
        } else if (keyspace == Keyspace.LEASE || keyspace == Keyspace.AUTH) {
            added += hash(keyspace, key, value) - hash(keyspace, key, batch.get(keyspace, key));
        }
    }

    private long hash(Keyspace keyspace, byte[] key, byte @Nullable [] value) {
        if (value == null) {
            return 0;
        }
        checksum.reset();
        checksum.update(keyspace.id());
        checksum.update(BigEndian.of(key.length));
        checksum.update(key);
        checksum.update(value);
        return checksum.getValue();
    }

    @Override
    public byte @Nullable [] get(Keyspace keyspace, byte[] key) {
        return batch.get(keyspace, key);
    }

    @Override
    public byte @Nullable [] getMetadata(Keyspace latest, byte[] key) {
        return batch.getMetadata(latest, key);
    }

    @Override
    public Cursor scan(Keyspace keyspace, byte[] from, byte @Nullable [] to, Direction direction) {
        return batch.scan(keyspace, from, to, direction);
    }

    @Override
    public Cursor scanMetadata(
            Keyspace latest, byte[] from, byte @Nullable [] to, Direction direction) {
        return batch.scanMetadata(latest, from, to, direction);
    }

    @Override
    public long countUpTo(Keyspace keyspace, byte[] from, byte @Nullable [] to, long max) {
        return batch.countUpTo(keyspace, from, to, max);
    }

    @Override
    public void applied(long index, long term) {
        batch.applied(index, term);
    }

    @Override
    public void commit() {
        batch.commit();
    }

    @Override
    public void close() {
        batch.close();
    }
}
