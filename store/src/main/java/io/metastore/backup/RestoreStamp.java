package io.metastore.backup;

import io.metastore.bbolt.BoltBucket;
import io.metastore.bbolt.BoltCursor;
import io.metastore.bbolt.BoltReader;
import io.metastore.bbolt.BoltRows;
import io.metastore.feed.RevisionJump;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/**
 * Says which continuous backup a snapshot was made from. etcd cannot tell an agent whether it was
 * restored on purpose. But it keeps a bucket that it does not know, and sends it with each of its
 * own snapshots.
 *
 * @param origin names the location of the backup
 * @param revision the raised revision with which the restored cluster begins
 * @param backupEndMillis the time of the newest point that the backup had when the snapshot was
 *     written
 */
public record RestoreStamp(String origin, long revision, long backupEndMillis) {
    /**
     * People write the file before they stop the cluster. An older one may be left from a
     * rehearsal.
     */
    private static final Duration AGE_MAX = Duration.ofHours(1);

    private static final int VALUE_BYTES = 2 * Long.BYTES;

    /** Sorts behind all buckets of {@link SnapshotRows}. */
    private static final String BUCKET = "restored_by_metastore";

    /**
     * Whether the snapshot is about as good as one that is written from a backup now.
     *
     * @param highestRevision the highest one that the backup has now. It has reached that of the
     *     stamp if the agent has seen this restore before
     * @param endMillis the time of its newest point
     */
    public boolean isRecentIn(String backup, long highestRevision, long endMillis) {
        return origin.equals(backup)
                && RevisionJump.isBetween(highestRevision, revision)
                && endMillis - backupEndMillis <= AGE_MAX.toMillis();
    }

    void writeTo(BoltRows rows) throws IOException {
        rows.bucket(Buckets.text(BUCKET));
        rows.row(
                Buckets.text(origin),
                ByteBuffer.allocate(VALUE_BYTES)
                        .putLong(revision)
                        .putLong(backupEndMillis)
                        .array());
    }

    static Optional<RestoreStamp> of(BoltReader database) {
        BoltBucket bucket = database.bucket(BUCKET);
        BoltCursor row = bucket == null ? null : bucket.rows();
        if (row == null || !row.next() || row.value().length < VALUE_BYTES) {
            return Optional.empty();
        }
        String origin = new String(row.key(), StandardCharsets.US_ASCII);
        ByteBuffer numbers = ByteBuffer.wrap(row.value());
        return Optional.of(new RestoreStamp(origin, numbers.getLong(), numbers.getLong()));
    }
}
