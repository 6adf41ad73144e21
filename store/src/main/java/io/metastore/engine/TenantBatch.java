package io.metastore.engine;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The part of a batch that belongs to one tenant. It keeps the {@link TenantUsage} up. */
public final class TenantBatch extends TenantView implements WriteBatch {
    /** Below level 8, what a version counts besides its record. */
    private static final int VERSION_BYTES = 200;

    /** The same for a lease, a user or a role. */
    private static final int ROW_BYTES = 50;

    private final WriteBatch batch;
    private final TenantUsage before;
    private long bytes;
    private long keys;
    private long storedBytes;

    /** The key that was read last. A write of it usually follows. */
    private byte @Nullable [] lastKey;

    private boolean lastExists;

    /**
     * @param batch that of the cluster
     * @throws io.metastore.api.EtcdException if the tenant does not exist
     */
    public TenantBatch(WriteBatch batch, int number) {
        super(batch, number);
        this.batch = batch;
        before = TenantUsage.require(batch, number);
        bytes = before.bytes();
        keys = before.keys();
        storedBytes = before.storedBytes();
    }

    @Override
    public byte @Nullable [] get(Keyspace keyspace, byte[] key) {
        byte[] value = super.get(keyspace, key);
        return keyspace == Keyspace.LATEST ? remember(key, value) : value;
    }

    @Override
    public byte @Nullable [] getMetadata(Keyspace latest, byte[] key) {
        return remember(key, super.getMetadata(latest, key));
    }

    private byte @Nullable [] remember(byte[] key, byte @Nullable [] found) {
        lastKey = key;
        lastExists = found != null;
        return found;
    }

    @Override
    public void put(Keyspace keyspace, byte[] key, byte[] value) {
        account(keyspace, key, Objects.requireNonNull(value));
        batch.put(keyspace.twin(), stored(key), value);
    }

    @Override
    public void putShared(Keyspace latest, byte[] key, byte[] historyKey, byte[] value) {
        account(latest, key, value);
        batch.putShared(latest.twin(), stored(key), stored(historyKey), value);
    }

    @Override
    public int recordBytes(Keyspace history, byte[] key) {
        return batch.recordBytes(history.twin(), stored(key));
    }

    @Override
    public void delete(Keyspace keyspace, byte[] key) {
        account(keyspace, key, null);
        batch.delete(keyspace.twin(), stored(key));
    }

    @Override
    public void deleteExisting(Keyspace latest, byte[] key) {
        lastKey = key;
        lastExists = true;
        account(latest, key, null);
        batch.deleteExisting(latest.twin(), stored(key));
    }

    private void account(Keyspace keyspace, byte[] key, byte @Nullable [] value) {
        switch (keyspace) {
            case LATEST -> {
                boolean existed =
                        Arrays.equals(key, lastKey)
                                ? lastExists
                                : getMetadata(keyspace, key) != null;
                int more = (value == null ? 0 : 1) - (existed ? 1 : 0);
                keys += more;
                storedBytes += more == 0 ? 0 : more * TenantUsage.rowBytes(keyspace, key, 0);
                lastKey = null;
            }
            // A version is never replaced.
            case HISTORY, INDEX ->
                    replace(
                            keyspace,
                            key,
                            value == null ? storedLength(keyspace, key) : NO_ROW,
                            length(value));
            default -> replace(keyspace, key, storedLength(keyspace, key), length(value));
        }
    }

    private int storedLength(Keyspace keyspace, byte[] key) {
        return keyspace == Keyspace.HISTORY
                ? recordBytes(keyspace, key)
                : length(get(keyspace, key));
    }

    private static int length(byte @Nullable [] value) {
        return value == null ? NO_ROW : value.length;
    }

    private void replace(Keyspace keyspace, byte[] key, int oldLength, int newLength) {
        storedBytes +=
                (newLength == NO_ROW ? 0 : TenantUsage.rowBytes(keyspace, key, newLength))
                        - (oldLength == NO_ROW
                                ? 0
                                : TenantUsage.rowBytes(keyspace, key, oldLength));
        if (keyspace != Keyspace.INDEX && keyspace != Keyspace.META) {
            int overhead = keyspace == Keyspace.HISTORY ? VERSION_BYTES : key.length + ROW_BYTES;
            bytes += size(newLength, overhead) - size(oldLength, overhead);
        }
    }

    private static long size(int length, int overhead) {
        return length == NO_ROW ? 0 : (long) length + overhead;
    }

    /**
     * Stores the usage, for a caller that commits the batch of the cluster. No write may follow.
     */
    public void end() {
        var after = new TenantUsage(bytes, keys, storedBytes, before.count());
        if (!after.equals(before)) {
            after.write(batch, number);
        }
    }

    @Override
    public void applied(long index, long term) {
        batch.applied(index, term);
    }

    @Override
    public void commit() {
        end();
        batch.commit();
    }

    @Override
    public void close() {
        batch.close();
    }
}
