package io.metastore.backup;

import io.metastore.bbolt.BoltRows;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import io.metastore.mvcc.TimeWriter;
import io.metastore.mvcc.row.MetaRows;
import io.metastore.mvcc.row.TimeRows;
import java.io.IOException;
import java.util.Arrays;

/**
 * The times of revisions in a backup, in a bucket that etcd ignores. It has the {@link TimeRows}
 * under their first revisions, and then the last revision that they apply to: an etcd that starts
 * on the file keeps the bucket, but adds revisions without a time.
 */
final class TimeBucket {
    /** Sorts behind all buckets of etcd that a backup has. */
    static final String NAME = "metastore_times";

    static final byte[] THROUGH = Buckets.text("through");

    private TimeBucket() {}

    static void write(View state, BoltRows rows) throws IOException {
        if (TimeRows.rowOf(state, Long.MAX_VALUE).isEmpty()) {
            return;
        }
        rows.bucket(Buckets.text(NAME));
        try (Cursor times = TimeRows.upTo(state, Long.MAX_VALUE, Direction.FORWARD)) {
            while (times.next()) {
                byte[] key = times.key();
                rows.row(
                        Arrays.copyOfRange(key, key.length - Long.BYTES, key.length),
                        times.value());
            }
        }
        rows.row(THROUGH, Buckets.number(MetaRows.revision(state)));
    }

    static void load(WriteBatch batch, byte[] key, byte[] value) {
        if (Arrays.equals(key, THROUGH)) {
            TimeWriter.endAt(batch, Buckets.number(value));
        } else {
            TimeRows.put(batch, TimeRows.decode(value));
        }
    }
}
