package io.metastore.mvcc;

import io.metastore.api.EtcdError;
import io.metastore.api.mvccpb.Event;
import io.metastore.api.mvccpb.Event.EventType;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.mvcc.row.HistoryKey;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.mvcc.row.Records;
import io.metastore.mvcc.row.Revision;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The events of one revision with their previous versions, for a reader that cannot have them in
 * memory at once.
 *
 * @param types selects the events
 */
public record RevisionEvents(long revision, KeyRange range, Predicate<EventType> types) {
    /**
     * Some of the events, in order.
     *
     * @param nextSub the sub revision of the next event; negative if there is none
     */
    public record Piece(List<Event> events, long nextSub) {
        public boolean isLast() {
            return nextSub < 0;
        }
    }

    /**
     * Reads events from a sub revision on, until the budget is spent.
     *
     * @throws io.metastore.api.EtcdException COMPACTED if the previous versions are gone
     */
    public Piece read(ReadTxn txn, long fromSub, PieceBudget budget) {
        if (revision <= txn.compactRevision()) {
            throw EtcdError.COMPACTED.exception();
        }
        var before = new PastVersions(txn.view(), revision - 1);
        byte[] start = HistoryKey.startOf(new Revision(revision, fromSub));
        byte[] end = HistoryKey.startOf(new Revision(revision + 1, 0));
        List<Event> events = new ArrayList<>();
        try (Cursor rows = txn.view().scan(Keyspace.HISTORY, start, end, Direction.FORWARD)) {
            while (rows.next()) {
                Change change =
                        Change.stored(
                                revision, HistoryKey.kind(rows.key()), Records.parse(rows.value()));
                if (!range.contains(change.kv().getKey()) || !types.test(change.type())) {
                    continue;
                }
                if (budget.isSpent()) {
                    return new Piece(events, HistoryKey.revision(rows.key()).sub());
                }
                events.add(withPrevious(change, before, budget));
            }
        }
        return new Piece(events, -1);
    }

    private Event withPrevious(Change change, PastVersions before, PieceBudget budget) {
        KeyValue version = change.kv();
        budget.take(version);
        KeyValue previous =
                version.getCreateRevision() == revision ? null : before.get(version.getKey());
        if (previous != null) {
            budget.take(previous);
        }
        return new Change(change.type(), version, previous).event(true);
    }
}
