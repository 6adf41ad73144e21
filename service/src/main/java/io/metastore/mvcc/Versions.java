package io.metastore.mvcc;

import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Direction;
import io.metastore.engine.View;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.mvcc.row.Revisions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The live keys at one revision. */
sealed interface Versions permits LatestVersions, PastVersions {
    /**
     * Passes the versions in {@code range} to the visitor, in key order, until it returns false.
     */
    void visit(KeyRange range, Direction direction, Predicate<KeyValue> visitor);

    /** Like {@link #visit}, but the versions may lack their values. */
    default void visitKeys(KeyRange range, Direction direction, Predicate<KeyValue> visitor) {
        visit(range, direction, visitor);
    }

    /** The number of live keys in {@code range}. */
    long count(KeyRange range);

    /**
     * Returns the first versions in {@code range}, in key order.
     *
     * @param max the maximum number of versions; 0 for all
     */
    default List<KeyValue> scan(KeyRange range, long max, Direction direction, AnswerRoom room) {
        List<KeyValue> found = new ArrayList<>();
        visit(
                range,
                direction,
                version -> {
                    room.take(version.getSerializedSize() + AnswerRoom.VERSION_BYTES);
                    found.add(version);
                    return found.size() != max;
                });
        return found;
    }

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
