package io.metastore.mvcc.row;

import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;

/** Finds the versions that changes have superseded, in one pass over INDEX. */
public final class Predecessors {
    private Predecessors() {}

    /**
     * Passes on key and value of the row that follows each change, if it is of the same user key.
     *
     * @param changes distinct keys of INDEX. The list gets sorted
     */
    public static void find(View view, List<byte[]> changes, BiConsumer<byte[], byte[]> found) {
        if (changes.isEmpty()) {
            return;
        }
        changes.sort(Arrays::compareUnsigned);
        byte[] end = IndexKey.afterSameKey(changes.get(changes.size() - 1));
        try (Cursor rows = view.scan(Keyspace.INDEX, changes.get(0), end, Direction.FORWARD)) {
            boolean onRow = rows.next();
            for (byte[] change : changes) {
                if (onRow && Arrays.compareUnsigned(rows.key(), change) < 0) {
                    onRow = rows.skipTo(change);
                }
                if (onRow && IndexKey.sameKey(rows.key(), change)) {
                    onRow = rows.next();
                    if (onRow && IndexKey.sameKey(rows.key(), change)) {
                        found.accept(rows.key(), rows.value());
                    }
                }
            }
        }
    }
}
