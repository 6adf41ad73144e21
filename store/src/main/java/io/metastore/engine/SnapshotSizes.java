package io.metastore.engine;

import io.metastore.engine.EncodedHistory.Form;
import io.metastore.engine.delta.Delta;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/** The size of the history in a Raft snapshot: as it is stored there, and with whole values. */
public record SnapshotSizes(long storedBytes, long expandedBytes) {
    /** Empty for a snapshot without deltas. May read all of it. */
    public static Optional<SnapshotSizes> of(SnapshotSource source) {
        if (!(source instanceof SnapshotFile file) || !file.isEncoded()) {
            return Optional.empty();
        }
        var stored = new LongAdder();
        var expanded = new LongAdder();
        file.forEachStored(
                (keyspace, key, form, bytes) -> {
                    if (keyspace.role() == Keyspace.HISTORY) {
                        stored.add(bytes.limit());
                        expanded.add(form == Form.WHOLE ? bytes.limit() : Delta.valueBytes(bytes));
                    }
                });
        return Optional.of(new SnapshotSizes(stored.sum(), expanded.sum()))
                .filter(sizes -> sizes.expandedBytes > sizes.storedBytes);
    }
}
