package io.metastore.node.browse;

import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.Change;
import io.metastore.mvcc.ReadTxn;
import io.metastore.mvcc.TimeReader;
import java.util.ArrayList;
import java.util.List;

/** Reads the history of one key. Used once, by one thread. */
final class KeyHistoryReader {
    private final KeyHistoryRequest request;
    private final PageBudget budget;
    private final List<KeyChange> changes = new ArrayList<>();
    private long oldest;
    private long next;

    KeyHistoryReader(KeyHistoryRequest request, AnswerRoom room) {
        this.request = request;
        this.budget = new PageBudget(room);
    }

    KeyHistory read(ReadTxn txn) {
        long last = request.before() == 0 ? txn.revision() : request.before() - 1;
        TimeReader times = txn.times();
        txn.visitChanges(request.key(), last, change -> add(change, times));
        return new KeyHistory(txn.revision(), changes, Math.max(0, txn.compactRevision()), next);
    }

    /** A page contains all changes of a revision, because the next one begins before it. */
    private boolean add(Change change, TimeReader times) {
        boolean full = changes.size() >= request.limit() || budget.isUsedUp();
        if (full && change.revision() != oldest) {
            next = oldest;
            return false;
        }
        KeyChange shown = KeyChange.of(change, request.values(), times);
        budget.read(shown.valueBytes());
        budget.show(shown.version());
        oldest = change.revision();
        changes.add(shown);
        return true;
    }
}
