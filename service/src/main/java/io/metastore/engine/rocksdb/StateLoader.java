package io.metastore.engine.rocksdb;

import io.metastore.engine.CorruptSnapshotException;
import io.metastore.engine.Keyspace;
import io.metastore.engine.RowMetadata;
import io.metastore.engine.SnapshotSource;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Fills a new database with sorted rows. Nothing reads it before it is complete. */
final class StateLoader implements SnapshotSource.RowReceiver, AutoCloseable {
    private final Database database;
    private final RowMetadata metadata;
    private final BulkWrites writes;
    private @Nullable Keyspace lastKeyspace;
    private byte[] lastKey = new byte[0];
    private long latestRows;

    StateLoader(Database database, RowMetadata metadata) {
        this.database = database;
        this.metadata = metadata;
        this.writes = new BulkWrites(database);
    }

    void load(SnapshotSource source) {
        source.forEach(this);
        CommitMetadata own =
                new CommitMetadata(source.appliedIndex(), source.appliedTerm(), latestRows);
        writes.put(database.ownFamily(), CommitMetadata.KEY, own.encode());
        writes.put(database.ownFamily(), TwinMetadata.STAMP_KEY, own.encode());
        writes.write();
    }

    @Override
    public void row(Keyspace keyspace, byte[] key, byte[] value) {
        if (lastKeyspace != null && !isAfterLast(lastKeyspace, keyspace, key)) {
            throw new CorruptSnapshotException("rows are out of order in keyspace " + keyspace);
        }
        lastKeyspace = keyspace;
        lastKey = key;
        writes.put(database.familyForWrites(keyspace), key, value);
        if (keyspace == Keyspace.LATEST) {
            latestRows++;
            writes.put(database.metadataFamily(), key, metadata.of(value));
        } else if (TwinMetadata.covers(keyspace, key)) {
            writes.put(database.ownFamily(), key, metadata.of(value));
        }
    }

    private boolean isAfterLast(Keyspace last, Keyspace keyspace, byte[] key) {
        int order = keyspace.compareTo(last);
        return order > 0 || (order == 0 && Arrays.compareUnsigned(lastKey, key) < 0);
    }

    @Override
    public void close() {
        writes.close();
    }
}
