package io.metastore.mvcc;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Direction;
import io.metastore.engine.View;
import io.metastore.mvcc.row.IndexWalk;
import io.metastore.mvcc.row.KeyRange;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The version of each key at a past revision, found through INDEX. */
record PastVersions(View view, long revision) implements Versions {
    @Override
    public void scan(
            KeyRange range, Direction direction, boolean values, Predicate<StoredVersion> visitor) {
        if (range.isEmpty()) {
            return;
        }
        try (var rows = new PastRows(this, range, direction, values)) {
            boolean wanted = true;
            while (wanted && rows.next()) {
                wanted = visitor.test(rows);
            }
        }
    }

    @Override
    public @Nullable KeyValue get(ByteString key) {
        try (var rows =
                new PastRows(this, KeyRange.of(key, ByteString.EMPTY), Direction.FORWARD, true)) {
            return rows.next() ? rows.read() : null;
        }
    }

    @Override
    public long count(KeyRange range) {
        if (range.isEmpty()) {
            return 0;
        }
        long keys = 0;
        try (IndexWalk walk = new IndexWalk(view, range, revision)) {
            while (walk.next()) {
                keys++;
            }
        }
        return keys;
    }
}
