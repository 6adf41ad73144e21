package io.metastore.apply;

import com.google.protobuf.ByteString;
import io.metastore.api.admin.StandbyState;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.WriteBatch;
import io.metastore.feed.BaseEnd;
import io.metastore.feed.BaseStart;
import io.metastore.feed.HistoryRow;
import io.metastore.mvcc.HistoryRows;
import io.metastore.mvcc.TimeWriter;
import io.metastore.mvcc.row.ChangeKind;
import io.metastore.mvcc.row.HistoryKey;
import io.metastore.mvcc.row.KeyMetadata;
import io.metastore.mvcc.row.MetaRows;
import io.metastore.mvcc.row.Records;
import io.metastore.mvcc.row.TimeRows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Applies the steps of a standby's first copy, which {@link ImportCheck} has checked. The revision
 * stays at 1 until the last step, so watchers, hashes and compactions see nothing before it.
 */
final class BaseImport {
    private static final int REMOVED_ROWS_MAX = 5000;
    private static final int REMOVED_BYTES_MAX = 16 << 20;

    private final ApplyContext context;
    private final StateStores stores;
    private final WriteBatch batch;
    private final StandbyState.Builder state;

    BaseImport(ApplyContext context, StateStores stores, StandbyState.Builder state) {
        this.context = context;
        this.stores = stores;
        this.batch = context.batch();
        this.state = state;
    }

    /** Removes the newest rows of an earlier attempt, whose snapshot is gone with its follower. */
    void start(BaseStart start) {
        byte[] last = state.getLastRow().toByteArray();
        state.setBaseBytes(start.getBytes()).clearLoadedBytes().clearLastRow();
        // The key in the history, and that of the user.
        List<Map.Entry<byte[], byte[]>> rows = new ArrayList<>();
        byte[] end = Arrays.copyOf(last, last.length + 1);
        try (Cursor cursor = batch.scan(Keyspace.HISTORY, new byte[0], end, Direction.BACKWARD)) {
            for (long bytes = 0; cursor.next(); ) {
                if (rows.size() == REMOVED_ROWS_MAX || bytes >= REMOVED_BYTES_MAX) {
                    state.setLastRow(ByteString.copyFrom(cursor.key()));
                    break;
                }
                byte[] record = cursor.value();
                rows.add(Map.entry(cursor.key(), Records.parse(record).getKey().toByteArray()));
                bytes += record.length;
            }
        }
        for (var row : rows) {
            detach(row.getValue());
            HistoryRows.delete(batch, row.getKey(), row.getValue());
        }
    }

    /** As in etcd, a key is attached to its lease unless that does not exist. */
    void row(HistoryRow row) {
        byte[] historyKey = row.getKey().toByteArray();
        byte[] record = row.getValue().toByteArray();
        KeyValue version = Records.parse(record);
        byte[] key = version.getKey().toByteArray();
        detach(key);
        HistoryRows.put(batch, historyKey, key, record);
        boolean lives = HistoryKey.kind(historyKey) == ChangeKind.PUT && key.length > 0;
        if (lives && version.getLease() != 0 && context.leases().exists(version.getLease())) {
            context.leases().attach(version.getLease(), key);
        }
        state.setLastRow(row.getKey()).setLoadedBytes(state.getLoadedBytes() + record.length);
    }

    private void detach(byte[] key) {
        byte[] before = stores.leases().isEmpty() ? null : batch.getMetadata(Keyspace.LATEST, key);
        if (before != null) {
            context.leases().detach(KeyMetadata.parse(before).lease(), key);
        }
    }

    void end(BaseEnd end) {
        MetaRows.put(batch, MetaRows.REVISION, end.getRevision());
        // An empty cluster may have compacted itself, and a compact revision never falls.
        if (end.getScheduledCompaction() > MetaRows.compact(batch)) {
            MetaRows.put(batch, MetaRows.COMPACT, end.getScheduledCompaction());
            if (end.getFinishedCompaction() > MetaRows.FIRST_REVISION) {
                MetaRows.put(batch, MetaRows.COMPACTED, end.getFinishedCompaction());
            }
        }
        end.getTimesList().forEach(row -> TimeRows.put(batch, TimeRows.decode(row.toByteArray())));
        TimeWriter.endAt(batch, end.getTimesThrough());
        context.revisionJumped();
        state.setMode(Mode.STANDBY)
                .setMarkRevision(end.getRevision())
                .clearLastRow()
                .clearLoadedBytes()
                .clearBaseBytes();
    }
}
