package io.metastore.engine.rocksdb;

import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.RowMetadata;

/**
 * Upgrades a database with an earlier layout: adds the metadata of the rows in LATEST. It sets the
 * new layout version last, so after a crash the upgrade starts again from the beginning.
 */
final class LayoutUpgrade {
    private LayoutUpgrade() {}

    /** Upgrades the database if necessary. Nothing else may use it in the meantime. */
    static void run(Database database, RowMetadata metadata) {
        if (CommitMetadata.areCurrent(database)) {
            return;
        }
        try (BulkWrites writes = new BulkWrites(database);
                Cursor rows =
                        database.scan(Keyspace.LATEST, new byte[0], null, Direction.FORWARD)) {
            while (rows.next()) {
                writes.put(database.metadataFamily(), rows.key(), metadata.of(rows.value()));
            }
            byte[] own = CommitMetadata.read(database).encode();
            writes.put(database.ownFamily(), CommitMetadata.KEY, own);
            writes.write();
        }
        DatabaseMaintenance.flush(database);
    }
}
