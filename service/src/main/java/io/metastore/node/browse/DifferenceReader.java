package io.metastore.node.browse;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.kubernetes.Conflict;
import io.metastore.kubernetes.RestoreChecks;
import io.metastore.lease.LeaseRows;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.KeyWalk;
import io.metastore.mvcc.ReadTxn;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.node.access.Caller;
import io.metastore.undo.AddressGuard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
    private final List<Restored.LeftOut> leftOut = new ArrayList<>();
    private final RestoreChecks checks;
    private final Caller caller;
    private boolean restricted;

    DifferenceReader(ReadTxn txn, RestoreRequest request, Caller caller, AnswerRoom room) {
        this.txn = txn;
        this.request = request;
        this.caller = caller;
        this.budget = new PageBudget(room);
        this.checks =
                new RestoreChecks(
                        new ReadableObjects(txn, request.revision(), caller),
                        new ReadableObjects(txn, txn.revision(), caller),
                        request.overridden());
    }

    Differences read() {
        KeyRange range = KeyRange.of(request.key(), request.rangeEnd());
        if (!request.skipsForbiddenKeys()) {
            ReadAccess.requireAll(range, caller);
        }
        ReadableKeys keys = ReadAccess.within(range, caller);
        if (request.only() != null) {
            keys = keys.among(request.only());
        }
        restricted = keys.restricted();
        long seen = txn.resolve(request.seen());
        try (ReadableWalk present = new ReadableWalk(txn, keys, seen, ROWS_MAX);
                ReadableWalk past = new ReadableWalk(txn, keys, request.revision(), ROWS_MAX)) {
            byte[] from = request.from().toByteArray();
            ByteString next = compare(new Side(present, from), new Side(past, from));
            Set<Difference> orphans = checks.orphans(differences, Difference::then);
            orphans.forEach(orphan -> leaveOut(orphan, RestoreChecks.ORPHAN));
            differences.removeAll(orphans);
            var guard = new AddressGuard(checks.serviceFolders(), txn.revision());
            return new Differences(seen, differences, leftOut, restricted, guard, next);
        }
    }

    private @Nullable ByteString compare(Side present, Side past) {
        while (present.key != null || past.key != null) {
            int order = order(present.key, past.key);
            ByteString key = order <= 0 ? present.key : past.key;
            boolean undecided = (order <= 0 && !present.exists) || (order >= 0 && !past.exists);
            if (undecided || differences.size() + leftOut.size() == KEYS_MAX || budget.isUsedUp()) {
                return key;
            }
            boolean written = order != 0 || present.walk.modRevision() != past.walk.modRevision();
            if (written && (request.deletedBy() == 0 || (order >= 0 && wasDeleted(key)))) {
                addIfChanged(
                        key,
                        order >= 0 ? past.walk.version() : null,
                        order <= 0 ? present.walk.version() : null);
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

    private boolean wasDeleted(ByteString key) {
        try (KeyWalk walk =
                txn.walk(KeyRange.of(key, ByteString.EMPTY), request.deletedBy(), ROWS_MAX)) {
            return !walk.next();
        }
    }

    private void addIfChanged(ByteString key, @Nullable KeyValue past, @Nullable KeyValue now) {
        KeyValue present = now == null ? KeyValue.getDefaultInstance() : now;
        budget.read((long) present.getValue().size() + (past == null ? 0 : past.getValue().size()));
        if (past == null || now == null || !now.getValue().equals(past.getValue())) {
            long lease = past == null ? 0 : lease(past, present.getLease());
            add(
                    new Difference(
                            key,
                            present.getModRevision(),
                            past,
                            lease,
                            ReadableObjects.of(past),
                            ReadableObjects.of(now)));
        }
    }

    /** A key that had a lease gets that one, or else keeps its present one. */
    private long lease(KeyValue past, long present) {
        long old = past.getLease();
        return old == 0 || LeaseRows.find(txn.view(), old) != null ? old : present;
    }

    private void add(Difference difference) {
        if (request.skipsForbiddenKeys() && !mayWrite(difference.key())) {
            restricted = true;
            return;
        }
        budget.show(difference.bytes());
        Optional<Conflict> conflict =
                checks.check(difference.key().toStringUtf8(), difference.then(), difference.now());
        boolean deletedAndBack = request.deletedBy() != 0 && difference.modRevision() != 0;
        if (conflict.isPresent()) {
            leaveOut(difference, conflict.get());
        } else if (deletedAndBack && !request.overridden().contains(Conflict.Kind.RECREATED)) {
            leaveOut(difference, RestoreChecks.RECREATED);
        } else {
            differences.add(difference);
        }
    }

    private boolean mayWrite(ByteString key) {
        return caller.refusal(check -> check.put(PutRequest.newBuilder().setKey(key).build()))
                == null;
    }

    private void leaveOut(Difference difference, Conflict conflict) {
        budget.show(conflict.reason().length());
        boolean absent = difference.then() != null && checks.staysAbsent(difference.then());
        leftOut.add(new Restored.LeftOut(difference.shown(), conflict, absent));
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
