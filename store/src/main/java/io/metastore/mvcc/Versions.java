package io.metastore.mvcc;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Direction;
import io.metastore.engine.View;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.mvcc.row.Revisions;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The live keys at one revision. */
sealed interface Versions permits LatestVersions, PastVersions {
    /**
     * Passes the versions in {@code range} to the visitor, in key order, until it returns false.
     *
     * @param values whether the versions have their values
     */
    void scan(
            KeyRange range, Direction direction, boolean values, Predicate<StoredVersion> visitor);

    /** Like {@link #scan}, for a visitor that needs each whole version. */
    default void visit(KeyRange range, Direction direction, Predicate<KeyValue> visitor) {
        scan(range, direction, true, stored -> visitor.test(stored.read()));
    }

    /** The number of live keys in {@code range}. */
    long count(KeyRange range);

    /** The version of a key, or null if the key is not live. */
    @Nullable KeyValue get(ByteString key);

    /**
     * Returns the cheapest implementation for {@code revision}, which must be readable in {@code
     * view}.
     */
    static Versions at(View view, Revisions revisions, long revision) {
        return revision == revisions.current()
                ? new LatestVersions(view)
                : new PastVersions(view, revision);
    }
}
