package io.metastore.mvcc;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.Outline;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import io.metastore.mvcc.hash.PendingHash;
import io.metastore.mvcc.row.ChangeKind;
import io.metastore.mvcc.row.HistoryKey;
import io.metastore.mvcc.row.IndexKey;
import io.metastore.mvcc.row.MetaRows;
import io.metastore.mvcc.row.Predecessors;
import io.metastore.mvcc.row.Records;
import io.metastore.mvcc.row.Revision;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One step of a compaction. It scans HISTORY upwards and decides for each row:
 *
 * <ol>
 *   <li>The previous version of the same key is superseded and gets removed. Older versions were
 *       removed when the scan passed that version, in this compaction or an earlier one.
 *   <li>The row itself gets removed if it is a tombstone below the target. A tombstone exactly at
 *       the target stays, because a watch may still start there. The next compaction starts its
 *       scan with it.
 * </ol>
 */
final class CompactionStep {
    private final View view;
    private final CompactionProgress from;
    private final List<byte[]> historyKeys = new ArrayList<>();
    private final List<byte[]> indexKeys = new ArrayList<>();
    private final List<byte[]> changes = new ArrayList<>();
    private final Set<Revision> removedTombstones = new HashSet<>();
    private @Nullable Revision next;

    private CompactionStep(View view, CompactionProgress from) {
        this.view = view;
        this.from = from;
    }

    /**
     * Scans up to {@code rowsMax} rows of {@code view} and notes the rows to remove.
     *
     * @param hash gets the scanned rows
     */
    static CompactionStep plan(
            View view, CompactionProgress from, int rowsMax, @Nullable PendingHash hash) {
        CompactionStep step = new CompactionStep(view, from);
        step.walk(rowsMax, hash);
        Predecessors.find(view, step.changes, step::noteSuperseded);
        return step;
    }

    /** The number of versions to remove. */
    int versions() {
        return historyKeys.size();
    }

    /** Where the next step of this compaction begins; null after the last one. */
    @Nullable CompactionProgress to() {
        return next == null ? null : new CompactionProgress(from.target(), next);
    }

    /** Removes the noted rows and records the progress. */
    void apply(WriteBatch batch) {
        historyKeys.forEach(key -> batch.delete(Keyspace.HISTORY, key));
        indexKeys.forEach(key -> batch.delete(Keyspace.INDEX, key));
        CompactionProgress progress = to();
        if (progress != null) {
            batch.put(Keyspace.META, MetaRows.COMPACTING, progress.toRow());
        } else {
            MetaRows.put(batch, MetaRows.COMPACTED, from.target());
            batch.delete(Keyspace.META, MetaRows.COMPACTING);
        }
    }

    private void walk(int rowsMax, @Nullable PendingHash hash) {
        byte[] start = HistoryKey.startOf(from.next());
        byte[] end = HistoryKey.startOf(new Revision(from.target() + 1, 0));
        int rows = 0;
        try (Cursor cursor = view.scan(Keyspace.HISTORY, start, end, Direction.FORWARD)) {
            while (cursor.next()) {
                if (rows++ == rowsMax) {
                    next = HistoryKey.revision(cursor.key());
                    return;
                }
                Outline outline = cursor.outline();
                if (outline != null) {
                    visit(cursor.key(), outline.userKey(), false);
                } else {
                    KeyValue record = Records.parse(cursor.borrowValue());
                    visit(cursor.key(), record.getKey(), record.getVersion() == 1);
                }
                if (hash != null) {
                    hash.add(cursor);
                }
            }
        }
    }

    private void visit(byte[] historyKey, ByteString userKey, boolean knownAsNew) {
        Revision revision = HistoryKey.revision(historyKey);
        boolean belowTarget = revision.main() < from.target();
        if (belowTarget && knownAsNew) {
            // Only a tombstone can precede a new key, and the scan has removed it.
            return;
        }
        byte[] indexKey = IndexKey.of(userKey.toByteArray(), revision.main(), revision.sub());
        changes.add(indexKey);
        if (belowTarget && HistoryKey.kind(historyKey) == ChangeKind.TOMBSTONE) {
            removedTombstones.add(revision);
            historyKeys.add(historyKey);
            indexKeys.add(indexKey);
        }
    }

    private void noteSuperseded(byte[] row, byte[] kind) {
        var revision = new Revision(IndexKey.main(row), IndexKey.sub(row));
        if (removedTombstones.contains(revision)) {
            return;
        }
        historyKeys.add(HistoryKey.of(revision.main(), revision.sub(), ChangeKind.ofRow(kind)));
        indexKeys.add(row);
    }
}
