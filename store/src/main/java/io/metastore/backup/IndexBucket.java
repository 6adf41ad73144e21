package io.metastore.backup;

import com.google.protobuf.InvalidProtocolBufferException;
import io.metastore.api.admin.IndexList;
import io.metastore.bbolt.BoltBucket;
import io.metastore.bbolt.BoltCursor;
import io.metastore.bbolt.BoltReader;
import io.metastore.bbolt.BoltRows;
import io.metastore.engine.Engine;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import io.metastore.index.IndexStore;
import java.io.IOException;
import java.util.Optional;

/** The declarations of the indexes in a backup, in a bucket that etcd ignores. It has one row. */
final class IndexBucket {

    /** Sorts behind all buckets of etcd that a backup has, and before {@link TimeBucket}. */
    private static final String NAME = "metastore_indexes";

    private IndexBucket() {}

    static void write(View state, BoltRows rows) throws IOException {
        IndexList indexes = IndexStore.read(state);
        if (indexes.getIndexesCount() > 0) {
            rows.bucket(Buckets.text(NAME));
            rows.row(Buckets.text(NAME), indexes.toByteArray());
        }
    }

    static Optional<IndexList> read(BoltReader database) {
        BoltBucket bucket = database.bucket(NAME);
        BoltCursor rows = bucket == null ? null : bucket.rows();
        try {
            return rows != null && rows.next()
                    ? Optional.of(IndexList.parseFrom(rows.value()))
                    : Optional.empty();
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptBackupException("the indexes are damaged", e);
        }
    }

    static void load(BoltReader database, Engine engine) {
        IndexList indexes = read(database).orElse(null);
        if (indexes != null) {
            try (WriteBatch batch = engine.begin()) {
                new IndexStore(engine).replace(batch, indexes);
                batch.commit();
            }
        }
    }
}
