package io.metastore.engine;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one tenant, as if they were a whole state. They are in the twins of the keyspaces,
 * and their keys begin with the number of the tenant in four bytes. A tenant has no members.
 */
public class TenantView implements View {
    public static final int NUMBER_BYTES = Integer.BYTES;

    final int number;
    private final View all;

    /**
     * @param all the state of the cluster
     */
    public TenantView(View all, int number) {
        if (number <= 0) {
            throw new IllegalArgumentException("tenant " + number);
        }
        this.all = all;
        this.number = number;
    }

    static byte[] prefixed(int number, byte[] key) {
        return ByteBuffer.allocate(NUMBER_BYTES + key.length).putInt(number).put(key).array();
    }

    final byte[] stored(byte[] key) {
        return prefixed(number, key);
    }

    final byte[] end(byte @Nullable [] to) {
        return to == null ? prefixed(number + 1, new byte[0]) : stored(to);
    }

    @Override
    public byte @Nullable [] get(Keyspace keyspace, byte[] key) {
        return all.get(keyspace.twin(), stored(key));
    }

    @Override
    public final Cursor scan(
            Keyspace keyspace, byte[] from, byte @Nullable [] to, Direction direction) {
        return new Rows(all.scan(keyspace.twin(), stored(from), end(to), direction));
    }

    @Override
    public byte @Nullable [] getMetadata(Keyspace latest, byte[] key) {
        return all.getMetadata(latest.twin(), stored(key));
    }

    @Override
    public Cursor scanMetadata(
            Keyspace latest, byte[] from, byte @Nullable [] to, Direction direction) {
        return new Rows(all.scanMetadata(latest.twin(), stored(from), end(to), direction));
    }

    @Override
    public long countUpTo(Keyspace keyspace, byte[] from, byte @Nullable [] to, long max) {
        return all.countUpTo(keyspace.twin(), stored(from), end(to), max);
    }

    /** Takes the number off the keys. */
    private final class Rows implements Cursor {
        private final Cursor rows;
        private byte @Nullable [] key;

        Rows(Cursor rows) {
            this.rows = rows;
        }

        @Override
        public boolean next() {
            key = null;
            return rows.next();
        }

        @Override
        public boolean skipTo(byte[] target) {
            key = null;
            return rows.skipTo(stored(target));
        }

        @Override
        public byte[] key() {
            if (key == null) {
                byte[] whole = rows.key();
                key = Arrays.copyOfRange(whole, NUMBER_BYTES, whole.length);
            }
            return key;
        }

        @Override
        public byte[] value() {
            return rows.value();
        }

        @Override
        public ByteBuffer borrowValue() {
            return rows.borrowValue();
        }

        @Override
        public ByteBuffer peekValue() {
            return rows.peekValue();
        }

        @Override
        public int valueBytes() {
            return rows.valueBytes();
        }

        @Override
        public @Nullable Outline outline() {
            return rows.outline();
        }

        @Override
        public boolean isWorthSharing() {
            return rows.isWorthSharing();
        }

        @Override
        public void close() {
            key = null;
            rows.close();
        }
    }
}
