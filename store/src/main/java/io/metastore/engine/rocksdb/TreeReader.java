package io.metastore.engine.rocksdb;

import io.metastore.engine.Cursor;
import io.metastore.engine.Keyspace;
import io.metastore.engine.LongScanException;
import io.metastore.engine.Outline;
import io.metastore.engine.delta.Scratch;
import io.metastore.engine.memory.RowTree;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Turns the rows of a {@link KeyTree} into values. Any thread that may read its database. */
final class TreeReader {
    /** Reads a value that is in no slab, from the state of the database that the tree is of. */
    @FunctionalInterface
    interface Lookup {
        byte[] value(Keyspace latest, byte[] key, LargeRow row);
    }

    /** For a scan on an event loop, where one lookup after the other could wait for the disk. */
    static final TreeReader WITHOUT_LOOKUPS =
            new TreeReader(
                    (latest, key, row) -> {
                        throw new LongScanException();
                    });

    private final Lookup lookup;

    TreeReader(Lookup lookup) {
        this.lookup = lookup;
    }

    /** The tree must cover the key. */
    byte @Nullable [] get(KeyTree tree, Keyspace latest, byte[] key) {
        Object row = tree.rows.get(key);
        return row == null ? null : value(latest, key, row);
    }

    /** The tree must cover the key. */
    static byte @Nullable [] getMetadata(KeyTree tree, byte[] key) {
        Object row = tree.rows.get(key);
        return row == null ? null : KeyTree.metadata(row);
    }

    /**
     * @param values whether the cursor has the values of the rows, or their metadata
     * @param closed called once, when the cursor no longer needs the database
     */
    Cursor scan(RowTree.Walk rows, Keyspace latest, boolean values, Runnable closed) {
        return new Rows(rows, latest, values, closed);
    }

    private byte[] value(Keyspace latest, byte[] key, Object row) {
        if (!(row instanceof LargeRow large)) {
            return (byte[]) row;
        }
        ByteBuffer cached = large.slot.view();
        if (cached == null) {
            return lookup.value(latest, key, large);
        }
        byte[] value = new byte[large.valueBytes];
        cached.get(value);
        return value;
    }

    private final class Rows implements Cursor {
        private final RowTree.Walk rows;
        private final Keyspace latest;
        private final boolean values;
        private final Runnable closed;
        private final Scratch lent = new Scratch();
        private byte @Nullable [] value;
        private boolean open = true;

        Rows(RowTree.Walk rows, Keyspace latest, boolean values, Runnable closed) {
            this.rows = rows;
            this.latest = latest;
            this.values = values;
            this.closed = closed;
        }

        @Override
        public boolean next() {
            value = null;
            return rows.next();
        }

        @Override
        public boolean skipTo(byte[] key) {
            value = null;
            return rows.skipTo(key);
        }

        @Override
        public byte[] key() {
            return rows.key();
        }

        @Override
        public byte[] value() {
            if (value == null) {
                value = TreeReader.this.value(latest, rows.key(), row());
            }
            return value;
        }

        @Override
        public ByteBuffer borrowValue() {
            ByteBuffer found = peekValue();
            if (found.hasArray()) {
                return found;
            }
            int bytes = found.remaining();
            byte[] copy = lent.atLeast(bytes);
            found.get(copy, 0, bytes);
            return ByteBuffer.wrap(copy, 0, bytes);
        }

        @Override
        public ByteBuffer peekValue() {
            ByteBuffer cached = row() instanceof LargeRow large ? large.slot.view() : null;
            return cached == null ? ByteBuffer.wrap(value()) : cached;
        }

        @Override
        public int valueBytes() {
            return row() instanceof LargeRow large ? large.valueBytes : value().length;
        }

        @Override
        public @Nullable Outline outline() {
            return null;
        }

        @Override
        public boolean isWorthSharing() {
            return row() instanceof LargeRow large && large.reference == null;
        }

        @Override
        public void close() {
            if (open) {
                open = false;
                value = null;
                rows.end();
                closed.run();
            }
        }

        private Object row() {
            return values ? rows.value() : KeyTree.metadata(rows.value());
        }
    }
}
