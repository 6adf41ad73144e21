package io.metastore.engine.rocksdb;

import io.metastore.engine.Cursor;
import io.metastore.engine.Outline;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/** Merges the committed rows with those of a batch, which take precedence. */
final class OverlayCursor implements Cursor {
    private final Cursor committed;
    private final Iterator<Map.Entry<byte[], byte[]>> written;
    private final boolean forward;
    private boolean started;
    private boolean committedAhead;
    private Map.@Nullable Entry<byte[], byte[]> writtenAhead;

    /** The current row if it comes from the batch; null if it comes from the committed cursor. */
    private Map.@Nullable Entry<byte[], byte[]> current;

    private boolean onRow;

    OverlayCursor(Cursor committed, NavigableMap<byte[], byte[]> written, boolean forward) {
        this.committed = committed;
        this.written = written.entrySet().iterator();
        this.forward = forward;
    }

    @Override
    public boolean next() {
        if (!started) {
            started = true;
            moveCommitted();
            moveWritten();
        } else if (onRow && current == null) {
            moveCommitted();
        }
        onRow = false;
        while (committedAhead || writtenAhead != null) {
            if (take()) {
                onRow = true;
                return true;
            }
        }
        return false;
    }

    /** Takes the next of the two rows. Returns false if the batch has deleted it. */
    @SuppressWarnings("ReferenceEquality")
    private boolean take() {
        Map.Entry<byte[], byte[]> entry = writtenAhead;
        int order = entry == null ? -1 : committedAhead ? compare(entry) : 1;
        if (entry == null || order < 0) {
            current = null;
            return true;
        }
        if (order == 0) {
            moveCommitted();
        }
        moveWritten();
        current = entry;
        return entry.getValue() != UncommittedRows.REMOVED;
    }

    private int compare(Map.Entry<byte[], byte[]> entry) {
        int order = Arrays.compareUnsigned(committed.key(), entry.getKey());
        return forward ? order : -order;
    }

    private void moveCommitted() {
        committedAhead = committed.next();
    }

    private void moveWritten() {
        writtenAhead = written.hasNext() ? written.next() : null;
    }

    @Override
    public boolean skipTo(byte[] key) {
        while (next()) {
            if (Arrays.compareUnsigned(key(), key) >= 0) {
                return true;
            }
        }
        return false;
    }

    @Override
    public byte[] key() {
        checkOnRow();
        return current == null ? committed.key() : current.getKey();
    }

    @Override
    public byte[] value() {
        checkOnRow();
        return current == null ? committed.value() : current.getValue();
    }

    @Override
    public ByteBuffer borrowValue() {
        checkOnRow();
        return current == null ? committed.borrowValue() : ByteBuffer.wrap(current.getValue());
    }

    @Override
    public ByteBuffer peekValue() {
        return ByteBuffer.wrap(value());
    }

    @Override
    public int valueBytes() {
        checkOnRow();
        return current == null ? committed.valueBytes() : current.getValue().length;
    }

    @Override
    public @Nullable Outline outline() {
        return null;
    }

    @Override
    public boolean isWorthSharing() {
        checkOnRow();
        return current == null && committed.isWorthSharing();
    }

    private void checkOnRow() {
        if (!onRow) {
            throw new IllegalStateException("the cursor is not on a row");
        }
    }

    @Override
    public void close() {
        onRow = false;
        committedAhead = false;
        writtenAhead = null;
        started = true;
        committed.close();
    }
}
