package io.metastore.node.browse;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.lease.LeaseRows;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.ReadTxn;
import io.metastore.mvcc.row.KeyRange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compares a range at two revisions. It walks over both at the same time and reads values only
 * where the mod revisions differ. Used once, by one thread.
 */
final class DifferenceReader {
    /** Rows that a step may read at each revision. */
    static final long ROWS_MAX = 50_000;

    /** Differences in one step. */
    static final int KEYS_MAX = 1_000;

    private final ReadTxn txn;
    private final RestoreRequest request;
    private final PageBudget budget;
    private final List<Difference> differences = new ArrayList<>();

    DifferenceReader(ReadTxn txn, RestoreRequest request, AnswerRoom room) {
        this.txn = txn;
        this.request = request;
        this.budget = new PageBudget(room);
    }

    Differences read() {
        long seen = txn.resolve(request.seen());
        KeyRange range = KeyRange.of(request.key(), request.rangeEnd());
        ReadableKeys keys = new ReadableKeys(List.of(range), false);
        try (ReadableWalk present = new ReadableWalk(txn, keys, seen, ROWS_MAX);
                ReadableWalk past = new ReadableWalk(txn, keys, request.revision(), ROWS_MAX)) {
            byte[] from = request.from().toByteArray();
            ByteString next = compare(new Side(present, from), new Side(past, from));
            return new Differences(seen, differences, next);
        }
    }

    private @Nullable ByteString compare(Side present, Side past) {
        while (present.key != null || past.key != null) {
            int order = order(present.key, past.key);
            ByteString key = order <= 0 ? present.key : past.key;
            boolean undecided = (order <= 0 && !present.exists) || (order >= 0 && !past.exists);
            if (undecided || differences.size() == KEYS_MAX || budget.isUsedUp()) {
                return key;
            }
            if (order < 0) {
                add(new Difference(key, present.walk.modRevision(), null, 0));
            } else if (order > 0) {
                KeyValue old = past.walk.version();
                add(new Difference(key, 0, old, lease(old, 0)));
            } else if (present.walk.modRevision() != past.walk.modRevision()) {
                addIfChanged(key, present.walk, past.walk.version());
            }
            if (order <= 0) {
                present.advance();
            }
            if (order >= 0) {
                past.advance();
            }
        }
        return null;
    }

    private void addIfChanged(ByteString key, ReadableWalk present, KeyValue past) {
        KeyValue now = present.version();
        ByteString value = now.getValue();
        budget.read((long) value.size() + past.getValue().size());
        if (!value.equals(past.getValue())) {
            add(new Difference(key, present.modRevision(), past, lease(past, now.getLease())));
        }
    }

    /** A key that had a lease gets that one, or else keeps its present one. */
    private long lease(KeyValue past, long present) {
        long old = past.getLease();
        return old == 0 || LeaseRows.find(txn.view(), old) != null ? old : present;
    }

    private void add(Difference difference) {
        budget.show(difference.bytes());
        differences.add(difference);
    }

    /** Compares keys; null is greater than all of them. */
    private static int order(@Nullable ByteString a, @Nullable ByteString b) {
        if (a == null || b == null) {
            return a == null ? 1 : -1;
        }
        return ByteString.unsignedLexicographicalComparator().compare(a, b);
    }

    /** The position of one of the two walks. */
    private static final class Side {
        private final ReadableWalk walk;

        /** The next key, or the one at which the walk has stopped; null at the end. */
        private @Nullable ByteString key;

        private boolean exists;

        Side(ReadableWalk walk, byte[] from) {
            this.walk = walk;
            walk.seek(from);
            advance();
        }

        void advance() {
            exists = walk.next();
            key = exists ? walk.key() : walk.stoppedAt();
        }
    }
}
