package io.metastore.backup;

import io.metastore.bbolt.BoltBucket;
import io.metastore.bbolt.BoltCursor;
import io.metastore.bbolt.BoltReader;
import io.metastore.bbolt.BoltRows;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Says which continuous backup a snapshot was made from. etcd cannot tell an agent whether it was
 * restored on purpose. But it keeps a bucket that it does not know, and sends it with each of its
 * own snapshots.
 *
 * @param origin names the location of the backup
 * @param revision the raised revision with which the restored cluster begins
 */
public record RestoreStamp(String origin, long revision) {
    /** Sorts behind all buckets of {@link SnapshotRows}. */
    private static final String BUCKET = "restored_by_metastore";

    void writeTo(BoltRows rows) throws IOException {
        rows.bucket(Buckets.text(BUCKET));
        rows.row(Buckets.text(origin), Buckets.number(revision));
    }

    static Optional<RestoreStamp> of(BoltReader database) {
        BoltBucket bucket = database.bucket(BUCKET);
        BoltCursor row = bucket == null ? null : bucket.rows();
        if (row == null || !row.next()) {
            return Optional.empty();
        }
        String origin = new String(row.key(), StandardCharsets.US_ASCII);
        return Optional.of(new RestoreStamp(origin, Buckets.number(row.value())));
    }
}
