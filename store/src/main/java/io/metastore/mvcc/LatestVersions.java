package io.metastore.mvcc;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.mvcc.row.KeyMetadata;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.mvcc.row.Records;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The newest version of each live key. A read costs one lookup, or one scan that stops early. */
final class LatestVersions implements Versions {
    private final View view;

    LatestVersions(View view) {
        this.view = view;
    }

    @Override
    public @Nullable KeyValue get(ByteString key) {
        return get(key.toByteArray());
    }

    @Nullable KeyValue get(byte[] key) {
        byte[] row = view.get(Keyspace.LATEST, key);
        return row == null ? null : Records.parse(row);
    }

    @Nullable KeyMetadata metadata(byte[] key) {
        byte[] row = view.getMetadata(Keyspace.LATEST, key);
        return row == null ? null : KeyMetadata.parse(row);
    }

    @Override
    public void scan(
            KeyRange range, Direction direction, boolean values, Predicate<StoredVersion> visitor) {
        if (range.isEmpty()) {
            return;
        }
        if (range.isSingle()) {
            KeyValue only = values ? get(range.from()) : withoutValue(range.from());
            // There is only one key, so it does not matter whether the visitor wants more.
            boolean unused = only != null && visitor.test(() -> only);
            return;
        }
        try (var rows = new LatestRows(view, range, direction, values)) {
            boolean wanted = true;
            while (wanted && rows.next()) {
                wanted = visitor.test(rows);
            }
        }
    }

    private @Nullable KeyValue withoutValue(byte[] key) {
        KeyMetadata metadata = metadata(key);
        return metadata == null ? null : metadata.withKey(UnsafeByteOperations.unsafeWrap(key));
    }

    @Override
    public long count(KeyRange range) {
        if (range.isEmpty()) {
            return 0;
        }
        if (range.isSingle()) {
            return view.getMetadata(Keyspace.LATEST, range.from()) == null ? 0 : 1;
        }
        return view.count(Keyspace.LATEST, range.from(), range.to());
    }
}
