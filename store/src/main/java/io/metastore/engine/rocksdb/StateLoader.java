package io.metastore.engine.rocksdb;

import io.metastore.engine.Keyspace;
import io.metastore.engine.RowMetadata;
import io.metastore.engine.RowOrder;
import io.metastore.engine.SnapshotSource;

/** Fills a new database with sorted rows. Nothing reads it before it is complete. */
final class StateLoader implements AutoCloseable {
    private final Database database;
    private final RowMetadata metadata;
    private final BulkWrites writes;
    private long latestRows;

    StateLoader(Database database, RowMetadata metadata) {
        this.database = database;
        this.metadata = metadata;
        this.writes = new BulkWrites(database);
    }

    void load(SnapshotSource source) {
        var order = new RowOrder(source);
        source.forEach(
                (keyspace, key, value) -> {
                    order.next(keyspace, key);
                    row(keyspace, key, value);
                });
        CommitMetadata own =
                new CommitMetadata(source.appliedIndex(), source.appliedTerm(), latestRows);
        writes.put(database.ownFamily(), CommitMetadata.KEY, own.encode());
        writes.put(database.ownFamily(), TwinMetadata.STAMP_KEY, own.encode());
        writes.write();
    }

    private void row(Keyspace keyspace, byte[] key, byte[] value) {
        writes.put(database.familyForWrites(keyspace), key, value);
        if (keyspace == Keyspace.LATEST) {
            latestRows++;
            writes.put(database.metadataFamily(), key, metadata.of(value));
        } else if (TwinMetadata.covers(keyspace, key)) {
            writes.put(database.ownFamily(), key, metadata.of(value));
        }
    }

    @Override
    public void close() {
        writes.close();
    }
}
