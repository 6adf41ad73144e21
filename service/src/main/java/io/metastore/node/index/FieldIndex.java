package io.metastore.node.index;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import io.metastore.engine.memory.MemoryEngine;
import io.metastore.mvcc.KeyWalk;
import io.metastore.mvcc.ReadTxn;
import io.metastore.mvcc.row.BigEndian;
import io.metastore.mvcc.row.ChangeKind;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.query.IndexedField;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The terms of the keys with a prefix, in memory. One thread changes it, in short {@linkplain #step
 * steps}; any thread reads {@link #state}.
 *
 * <p>Each step first follows the history up to the current revision. Then it reads further keys,
 * until it has met all. So it holds no state of the store between two steps.
 *
 * <p>A compaction may overtake it. The history keeps the version of each live key, so the index
 * misses only deletions. Such keys do no harm to a search, and later steps remove them.
 */
final class FieldIndex {

    /** A term and then a key, without a value. */
    static final Keyspace BY_TERM = Keyspace.INDEX;

    /** The terms of each key. */
    private static final Keyspace BY_KEY = Keyspace.META;

    private static final byte[] NONE = {};

    /**
     * What the index has after a step.
     *
     * @param rows of a {@link MemoryEngine}, which need not be closed
     * @param complete whether each key that is live at the revision has its terms
     */
    record State(View rows, long revision, boolean complete) {

        long keys() {
            return rows.count(BY_KEY, NONE, null);
        }

        long keysWithField() {
            return keys()
                    - rows.count(
                            BY_TERM, row(IndexedField.UNKNOWN, NONE), endOf(IndexedField.MISSING));
        }
    }

    private final IndexedField field;
    private final KeyRange range;
    private final MemoryEngine engine = new MemoryEngine(false);
    private volatile State state;

    /** The first key that it has not met; null when it has met all. */
    private byte @Nullable [] unread;

    /** The first key that may have been deleted unnoticed; null while it looks for none. */
    private byte @Nullable [] unchecked;

    private boolean overtaken;

    /**
     * @param revision that of the store now
     */
    FieldIndex(ByteString prefix, IndexedField field, long revision) {
        this.field = field;
        range = KeyRange.ofPrefix(prefix);
        unread = range.from();
        state = new State(engine.snapshot(), revision, false);
    }

    State state() {
        return state;
    }

    long sizeBytes() {
        return engine.sizeBytes();
    }

    /**
     * Does some work, and returns whether more is left.
     *
     * @param txn not older than that of the step before
     * @param goesOn is asked often
     */
    boolean step(ReadTxn txn, BooleanSupplier goesOn) {
        long reached = state.revision();
        overtaken |= txn.compactRevision() > reached + 1;
        try (WriteBatch batch = engine.begin()) {
            BiConsumer<ChangeKind, KeyValue> onChange =
                    (kind, stored) -> changed(batch, kind, stored);
            reached = txn.visitHistory(reached, txn.revision(), goesOn, onChange);
            if (reached == txn.revision()) {
                if (unread == null) {
                    removeDeleted(txn, batch, goesOn);
                } else {
                    unread = read(txn, range.startingAt(unread), batch, goesOn);
                }
            }
            batch.commit();
        }
        state = new State(engine.snapshot(), reached, unread == null);
        return reached < txn.revision() || unread != null || unchecked != null || overtaken;
    }

    private void changed(WriteBatch batch, ChangeKind kind, KeyValue stored) {
        if (range.contains(stored.getKey())) {
            byte[] key = stored.getKey().toByteArray();
            set(batch, key, kind == ChangeKind.PUT ? terms(stored) : null);
        }
    }

    /** Returns the key to go on with, or null at the end. */
    private byte @Nullable [] read(
            ReadTxn txn, KeyRange rest, WriteBatch batch, BooleanSupplier goesOn) {
        try (KeyWalk walk = txn.walk(rest, 0, Long.MAX_VALUE)) {
            for (boolean first = true; walk.next(); first = false) {
                byte[] key = walk.key().toByteArray();
                if (!first && !goesOn.getAsBoolean()) {
                    return key;
                }
                set(batch, key, terms(walk.version()));
            }
        }
        return null;
    }

    private void removeDeleted(ReadTxn txn, WriteBatch batch, BooleanSupplier goesOn) {
        if (unchecked == null) {
            if (!overtaken) {
                return;
            }
            overtaken = false;
            unchecked = NONE;
        }
        // A cursor of the batch would not outlast its changes.
        try (Cursor keys = state.rows().scan(BY_KEY, unchecked, null, Direction.FORWARD)) {
            unchecked = null;
            for (boolean first = true; keys.next(); first = false) {
                if (!first && !goesOn.getAsBoolean()) {
                    unchecked = keys.key();
                    return;
                }
                if (txn.metadata(ByteString.copyFrom(keys.key())) == null) {
                    set(batch, keys.key(), null);
                }
            }
        }
    }

    private byte[] terms(KeyValue version) {
        long[] terms = field.termsOf(version.getValue(), version.getModRevision());
        ByteBuffer row = ByteBuffer.allocate(terms.length * Long.BYTES);
        for (long term : terms) {
            row.putLong(term);
        }
        return row.array();
    }

    /**
     * @param terms null for a deleted key
     */
    private static void set(WriteBatch batch, byte[] key, byte @Nullable [] terms) {
        byte[] before = batch.get(BY_KEY, key);
        if (Arrays.equals(before, terms)) {
            return;
        }
        for (int at = 0; before != null && at < before.length; at += Long.BYTES) {
            batch.delete(BY_TERM, row(BigEndian.get(before, at), key));
        }
        if (terms == null) {
            batch.delete(BY_KEY, key);
            return;
        }
        batch.put(BY_KEY, key, terms);
        for (int at = 0; at < terms.length; at += Long.BYTES) {
            batch.put(BY_TERM, row(BigEndian.get(terms, at), key), NONE);
        }
    }

    static byte[] row(long term, byte[] key) {
        return ByteBuffer.allocate(Long.BYTES + key.length).putLong(term).put(key).array();
    }

    /** Behind all rows of a term; null if it is the last one. */
    static byte @Nullable [] endOf(long term) {
        return term == -1 ? null : row(term + 1, NONE);
    }
}
