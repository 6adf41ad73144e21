package io.metastore.node.browse;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.lease.LeaseRows;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.KeyWalk;
import io.metastore.mvcc.ReadTxn;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.node.access.Caller;
import io.metastore.undo.objects.Advice;
import io.metastore.undo.objects.Conflict;
import io.metastore.undo.objects.Handling;
import io.metastore.undo.objects.OwnerEdits;
import io.metastore.undo.objects.RestoreChecks;
import io.metastore.undo.objects.RunningControllers;
import io.metastore.undo.objects.StoredObject;
import io.metastore.undo.plan.AddressGuard;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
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

    private static final Conflict SEVERAL_STEPS =
            new Conflict(
                    Conflict.Kind.CONTROLLERS,
                    "kube-controller-manager runs, and one step cannot order so many keys; use metastore undo or the console");

    private final ReadTxn txn;
    private final RestoreRequest request;
    private final PageBudget budget;
    private final List<Difference> differences = new ArrayList<>();
    private final List<Restored.LeftOut> leftOut = new ArrayList<>();
    private final List<Difference> unchecked = new ArrayList<>();
    private final Set<Advice> furtherAdvice = new HashSet<>();
    private final RunningControllers controllers;
    private final RestoreChecks checks;
    private final Caller caller;
    private boolean restricted;

    /** The keys that are written in one order with those of this step. */
    private KeyRange ordered;

    DifferenceReader(
            ReadTxn txn, RestoreRequest request, Caller caller, AnswerRoom room, Instant time) {
        this.txn = txn;
        this.request = request;
        this.caller = caller;
        this.budget = new PageBudget(room);
        this.ordered = KeyRange.of(request.key(), request.rangeEnd());
        Set<ByteString> only = request.only() == null ? null : Set.copyOf(request.only());
        Predicate<String> writtenNow =
                key ->
                        isPlanned(key)
                                && (only == null || only.contains(ByteString.copyFromUtf8(key)));
        this.controllers =
                new RunningControllers(
                        new ReadableObjects(txn, request.revision(), caller),
                        new ReadableObjects(txn, txn.revision(), caller),
                        request.mode() == RestoreRequest.Mode.WAVE ? this::isPlanned : writtenNow,
                        writtenNow,
                        time);
        this.checks = new RestoreChecks(controllers, request.overridden(), conflict -> false);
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
            checkAll(next);
            Set<Difference> orphans = checks.orphans(differences, Difference::then);
            orphans.forEach(orphan -> leaveOut(orphan, RestoreChecks.ORPHAN));
            differences.removeAll(orphans);
            var guard = new AddressGuard(checks.serviceFolders(), txn.revision());
            List<Advice> advice =
                    Advice.summary(
                            Stream.concat(
                                    differences.stream()
                                            .flatMap(one -> one.handling().advice().stream()),
                                    furtherAdvice.stream()));
            return new Differences(seen, differences, leftOut, advice, restricted, guard, next);
        }
    }

    private boolean isPlanned(String name) {
        ByteString key = ByteString.copyFromUtf8(name);
        return ordered.contains(key)
                && (request.deletedBy() == 0 || (wasDeleted(key) && mayWrite(key)));
    }

    /** A client that sends waves orders the steps itself. For any other, a step stands alone. */
    private void checkAll(@Nullable ByteString next) {
        boolean alone =
                request.mode() != RestoreRequest.Mode.DRY_RUN
                        && request.mode() != RestoreRequest.Mode.WAVE;
        if (alone && !request.from().isEmpty()) {
            ordered = ordered.startingAt(request.from().toByteArray());
        }
        if (alone && next != null) {
            ordered = ordered.before(next.toByteArray());
        }
        unchecked.forEach(this::check);
        List<Difference> lost = differences.stream().filter(one -> one.handling().lost()).toList();
        boolean oneOfSeveral = alone && (next != null || !request.from().isEmpty());
        if (oneOfSeveral && !lost.isEmpty()) {
            furtherAdvice.add(new Advice(Advice.Kind.UNJUDGED, lost.get(0).key().toStringUtf8()));
        }
        boolean split =
                oneOfSeveral
                        && !request.overridden().contains(Conflict.Kind.CONTROLLERS)
                        && lost.stream()
                                .anyMatch(one -> controllers.mayRaceFor(one.key().toStringUtf8()));
        Optional<Conflict> shared =
                split
                        ? Optional.of(SEVERAL_STEPS)
                        : checks.checkOrder(
                                differences.stream().map(Difference::handling).toList());
        if (shared.isPresent()) {
            for (Difference one : lost) {
                checks.skip(Objects.requireNonNull(one.then()), null);
                leaveOut(one, shared.get());
            }
            differences.removeIf(one -> one.handling().lost());
        }
    }

    private @Nullable ByteString compare(Side present, Side past) {
        while (present.key != null || past.key != null) {
            int order = order(present.key, past.key);
            ByteString key = order <= 0 ? present.key : past.key;
            boolean undecided = (order <= 0 && !present.exists) || (order >= 0 && !past.exists);
            if (undecided
                    || differences.size() + unchecked.size() == KEYS_MAX
                    || budget.isUsedUp()) {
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
        if (request.mode() == RestoreRequest.Mode.LINK) {
            if (past != null && now != null) {
                addLink(past, now);
            }
        } else if (past == null || now == null || !now.getValue().equals(past.getValue())) {
            long lease = past == null ? 0 : lease(past, present.getLease());
            add(
                    new Difference(
                            key,
                            present.getModRevision(),
                            past,
                            lease,
                            ReadableObjects.of(past),
                            ReadableObjects.of(now),
                            Handling.PLAIN));
        } else {
            StoredObject then = ReadableObjects.of(past);
            StoredObject back = ReadableObjects.of(now);
            if (then != null && back != null) {
                controllers
                        .restartFor(key.toStringUtf8(), then, back)
                        .ifPresent(furtherAdvice::add);
            }
        }
    }

    private void addLink(KeyValue past, KeyValue present) {
        StoredObject then = ReadableObjects.of(past);
        StoredObject now = ReadableObjects.of(present);
        if (then == null || now == null) {
            return;
        }
        List<String> uids = controllers.linkableOwners(past.getKey().toStringUtf8(), then, now);
        if (!uids.isEmpty()) {
            KeyValue linked =
                    present.toBuilder()
                            .setValue(OwnerEdits.with(present.getValue(), past.getValue(), uids))
                            .build();
            var link =
                    new Difference(
                            past.getKey(),
                            present.getModRevision(),
                            linked,
                            present.getLease(),
                            then,
                            now,
                            Handling.PLAIN);
            budget.show(link.bytes());
            differences.add(link);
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
        unchecked.add(difference);
    }

    private void check(Difference difference) {
        String key = difference.key().toStringUtf8();
        StoredObject then = difference.then();
        StoredObject now = difference.now();
        Optional<Conflict> conflict = checks.check(key, then, now);
        boolean deletedAndBack =
                request.deletedBy() != 0
                        && difference.modRevision() != 0
                        && (then == null
                                || now == null
                                || controllers.unlinkedOwners(key, then, now).isEmpty());
        if (conflict.isPresent()) {
            leaveOut(difference, conflict.get());
        } else if (deletedAndBack && !request.overridden().contains(Conflict.Kind.RECREATED)) {
            leaveOut(difference, RestoreChecks.RECREATED);
        } else {
            differences.add(difference.handled(controllers.handling(key, then, now)));
        }
    }

    private boolean mayWrite(ByteString key) {
        return caller.refusal(check -> check.put(PutRequest.newBuilder().setKey(key).build()))
                == null;
    }

    private void leaveOut(Difference difference, Conflict conflict) {
        budget.show(conflict.reason().length());
        boolean absent = difference.then() != null && checks.staysAbsent(difference.then().uid());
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
