package io.metastore.engine.memory;

import io.metastore.engine.CorruptSnapshotException;
import io.metastore.engine.Keyspace;
import io.metastore.engine.SnapshotSource;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Builds a state from sorted rows. Each row is appended to its tree, so this copies and searches no
 * nodes, and all nodes except those on the right edge become full.
 */
final class StateLoader implements SnapshotSource.RowReceiver {
    private final StateEditor editor;
    private final SharedValues latestValues = new SharedValues();
    private @Nullable Keyspace lastKeyspace;
    private byte[] lastKey = new byte[0];

    StateLoader(State empty, long epoch) {
        this.editor = new StateEditor(empty, epoch);
    }

    State load(SnapshotSource source) {
        source.forEach(this);
        editor.applied(source.appliedIndex(), source.appliedTerm());
        return editor.finish();
    }

    @Override
    public void row(Keyspace keyspace, byte[] key, byte[] value) {
        if (lastKeyspace != null && !isAfterLast(lastKeyspace, keyspace, key)) {
            throw new CorruptSnapshotException("rows are out of order in keyspace " + keyspace);
        }
        lastKeyspace = keyspace;
        lastKey = key;
        Object shared = keyspace.role() == Keyspace.HISTORY ? latestValues.take(value) : null;
        Object stored = shared != null ? shared : editor.store(keyspace, value);
        if (keyspace.role() == Keyspace.LATEST) {
            latestValues.add(stored);
        }
        editor.putStored(keyspace, key, stored);
    }

    private boolean isAfterLast(Keyspace last, Keyspace keyspace, byte[] key) {
        int order = keyspace.compareTo(last);
        return order > 0 || (order == 0 && Arrays.compareUnsigned(lastKey, key) < 0);
    }
}
