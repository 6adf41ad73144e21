package io.metastore.mvcc;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.mvccpb.Event.EventType;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.mvcc.row.ChangeKind;
import io.metastore.mvcc.row.HistoryKey;
import io.metastore.mvcc.row.IndexKey;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.mvcc.row.Records;
import io.metastore.mvcc.row.Revision;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Finds out where in the history keys have changed, without collecting the changes. Each call uses
 * its own snapshot, and throws COMPACTED if it begins before the compact revision. Any thread.
 */
public final class HistoryFinder {
    /**
     * A question to INDEX.
     *
     * @param rowsMax how many rows it may read
     * @param spansMax with so many spans, the answer ends before {@code toRevision}
     */
    public record Lookup(
            KeyRange range, long fromRevision, long toRevision, int rowsMax, int spansMax) {}

    /** Sees the keys of a scan. */
    public interface Visitor {
        /** Must not keep the key, whose bytes are used again. */
        void visit(Revision row, EventType type, ByteString key, int rowBytes);

        /** Whether the scan continues. It asks between two revisions. */
        boolean goesOn();
    }

    private final MvccStore store;

    public HistoryFinder(MvccStore store) {
        this.store = store;
    }

    /**
     * Takes time in proportion to the keys of the range and their changes, however long the history
     * is.
     *
     * @return empty if the range has too many rows, which a single key never has
     */
    public Optional<HistorySpans> lookUp(Lookup lookup) {
        try (ReadTxn txn = store.read()) {
            requireHistory(txn, lookup.fromRevision());
            Optional<List<Revision>> rows =
                    lookup.range().isSingle()
                            ? Optional.of(oldestOfKey(txn.view(), lookup))
                            : allOfRange(txn.view(), lookup);
            return rows.map(found -> spans(found, lookup));
        }
    }

    /**
     * Shows the visitor all changes of at least one revision, oldest first.
     *
     * @return the first revision that it has not shown
     */
    public long scan(long fromRevision, long toRevision, Visitor visitor) {
        byte[] start = HistoryKey.startOf(new Revision(fromRevision, 0));
        byte[] end = HistoryKey.startOf(new Revision(toRevision + 1, 0));
        try (ReadTxn txn = store.read();
                Cursor rows = txn.view().scan(Keyspace.HISTORY, start, end, Direction.FORWARD)) {
            requireHistory(txn, fromRevision);
            long reached = fromRevision;
            while (rows.next()) {
                Revision row = HistoryKey.revision(rows.key());
                if (row.main() > reached && !visitor.goesOn()) {
                    return row.main();
                }
                reached = row.main();
                boolean put = HistoryKey.kind(rows.key()) == ChangeKind.PUT;
                ByteString key = Records.key(rows);
                visitor.visit(row, put ? EventType.PUT : EventType.DELETE, key, rows.valueBytes());
            }
            return toRevision + 1;
        }
    }

    private static void requireHistory(ReadTxn txn, long fromRevision) {
        if (fromRevision < txn.compactRevision()) {
            throw EtcdError.COMPACTED.exception();
        }
    }

    private static HistorySpans spans(List<Revision> rows, Lookup lookup) {
        var spans = new HistorySpans.Builder();
        for (Revision row : rows) {
            spans.add(row);
            if (spans.size() == lookup.spansMax()) {
                return spans.cutOff();
            }
        }
        return spans.build(lookup.toRevision());
    }

    private static List<Revision> oldestOfKey(View view, Lookup lookup) {
        byte[] key = lookup.range().from();
        byte[] newest = IndexKey.of(key, lookup.toRevision(), Long.MAX_VALUE);
        byte[] behindOldest = IndexKey.of(key, lookup.fromRevision() - 1, Long.MAX_VALUE);
        List<Revision> found = new ArrayList<>();
        try (Cursor rows = view.scan(Keyspace.INDEX, newest, behindOldest, Direction.BACKWARD)) {
            while (found.size() < lookup.spansMax() && rows.next()) {
                found.add(new Revision(IndexKey.main(rows.key()), IndexKey.sub(rows.key())));
            }
        }
        return found;
    }

    private static Optional<List<Revision>> allOfRange(View view, Lookup lookup) {
        KeyRange range = lookup.range();
        List<Revision> found = new ArrayList<>();
        try (Cursor rows =
                view.scan(Keyspace.INDEX, range.indexFrom(), range.indexTo(), Direction.FORWARD)) {
            byte[] before = {};
            boolean onRow = rows.next();
            for (int read = 0; onRow; read++) {
                if (read == lookup.rowsMax()) {
                    return Optional.empty();
                }
                byte[] row = rows.key();
                long main = IndexKey.main(row);
                boolean old = main < lookup.fromRevision();
                if (!old && main <= lookup.toRevision()) {
                    found.add(new Revision(main, IndexKey.sub(row)));
                }
                // The further rows of this key are older still. Most keys have none, so no seek is
                // spent on the first.
                onRow =
                        (old && IndexKey.sameKey(row, before))
                                ? rows.skipTo(IndexKey.afterSameKey(row))
                                : rows.next();
                before = row;
            }
        }
        Collections.sort(found);
        return Optional.of(found);
    }
}
