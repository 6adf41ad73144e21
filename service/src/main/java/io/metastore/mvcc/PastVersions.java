package io.metastore.mvcc;

import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Direction;
import io.metastore.engine.View;
import io.metastore.mvcc.row.ChangeKind;
import io.metastore.mvcc.row.IndexWalk;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.mvcc.row.Records;
import io.metastore.mvcc.row.Revision;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The version of each key at a past revision, found through INDEX. */
record PastVersions(View view, long revision) implements Versions {
    @Override
    public void visit(KeyRange range, Direction direction, Predicate<KeyValue> visitor) {
        if (range.isEmpty()) {
            return;
        }
        if (direction == Direction.BACKWARD) {
            visitBackward(range, visitor);
            return;
        }
        try (IndexWalk walk = new IndexWalk(view, range, revision)) {
            boolean wanted = true;
            while (wanted && walk.next()) {
                wanted = visitor.test(version(walk.main(), walk.sub()));
            }
        }
    }

    /**
     * INDEX can only be walked forward, so this first collects the revisions and then reads the
     * versions in reverse order.
     */
    private void visitBackward(KeyRange range, Predicate<KeyValue> visitor) {
        List<Revision> found = new ArrayList<>();
        try (IndexWalk walk = new IndexWalk(view, range, revision)) {
            while (walk.next()) {
                found.add(new Revision(walk.main(), walk.sub()));
            }
        }
        boolean wanted = true;
        for (int i = found.size() - 1; wanted && i >= 0; i--) {
            wanted = visitor.test(version(found.get(i).main(), found.get(i).sub()));
        }
    }

    private KeyValue version(long main, long sub) {
        return Records.at(view, main, sub, ChangeKind.PUT);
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
