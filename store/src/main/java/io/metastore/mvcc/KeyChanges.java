package io.metastore.mvcc;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.Event.EventType;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.mvcc.row.ChangeKind;
import io.metastore.mvcc.row.IndexKey;
import io.metastore.mvcc.row.Records;
import java.util.function.Predicate;

/**
 * The changes of one key, newest first, including those before a deletion. Shows what a finished
 * compaction leaves, although superseded versions may still be there for a while. So the answer
 * does not depend on the progress of this member.
 */
final class KeyChanges {
    private final View view;
    private final long compactRevision;

    KeyChanges(View view, long compactRevision) {
        this.view = view;
        this.compactRevision = compactRevision;
    }

    /**
     * Passes the changes to the visitor until it returns false.
     *
     * @param last the last revision to look at
     */
    void visit(ByteString key, long last, Predicate<Change> visitor) {
        byte[] userKey = key.toByteArray();
        byte[] newest = IndexKey.of(userKey, last, Long.MAX_VALUE);
        byte[] end = IndexKey.endOf(userKey);
        try (Cursor rows = view.scan(Keyspace.INDEX, newest, end, Direction.FORWARD)) {
            boolean wanted = true;
            while (wanted && rows.next()) {
                long main = IndexKey.main(rows.key());
                ChangeKind kind = ChangeKind.ofRow(rows.value());
                if (main < compactRevision && kind == ChangeKind.TOMBSTONE) {
                    return;
                }
                wanted = visitor.test(change(rows.key(), kind)) && main > compactRevision;
            }
        }
    }

    private Change change(byte[] row, ChangeKind kind) {
        long main = IndexKey.main(row);
        KeyValue stored = Records.at(view, main, IndexKey.sub(row), kind);
        return kind == ChangeKind.PUT
                ? new Change(EventType.PUT, stored, null)
                : new Change(
                        EventType.DELETE, stored.toBuilder().setModRevision(main).build(), null);
    }
}
