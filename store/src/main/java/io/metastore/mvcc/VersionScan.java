package io.metastore.mvcc;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.Outline;
import io.metastore.engine.View;
import io.metastore.mvcc.row.ChangeKind;
import io.metastore.mvcc.row.HistoryKey;
import io.metastore.mvcc.row.IndexKey;
import io.metastore.mvcc.row.KeyMetadata;
import io.metastore.mvcc.row.MetaRows;
import io.metastore.mvcc.row.Records;
import io.metastore.mvcc.row.Revision;
import java.nio.ByteBuffer;

/**
 * Visits all stored versions of the keys with a prefix, up to the revision of its first step, and
 * tells which were live then. Each step is short and reads a view of its own, so a long scan keeps
 * no old state alive. It misses the versions that a compaction removes meanwhile. It reads HISTORY,
 * which does not displace what requests need from the engine's cache. One thread at a time.
 */
public final class VersionScan {
    private static final int STEP_ROWS_MAX = 1_000;
    private static final int STEP_BYTES_MAX = 2 << 20;

    /** Must not keep the version, whose bytes are used again. */
    @FunctionalInterface
    public interface Visitor {
        /** The version of a deletion has only its key. */
        void visit(KeyValue version, boolean live);
    }

    private final ByteString prefix;
    private byte[] from = {};
    private long revision;
    private long readBytes;
    private boolean finished;
    private boolean overtaken;

    public VersionScan(ByteString prefix) {
        this.prefix = prefix;
    }

    public boolean isFinished() {
        return finished;
    }

    /** Whether a compaction may have removed versions that were live at the revision. */
    public boolean isOvertaken() {
        return overtaken;
    }

    /** 0 before the first step. */
    public long revision() {
        return revision;
    }

    /** The size of the rows that have been read, with the prefix or without. */
    public long readBytes() {
        return readBytes;
    }

    public void step(ReadTxn txn, Visitor visitor) {
        if (revision == 0) {
            revision = txn.revision();
        }
        View view = txn.view();
        overtaken |= MetaRows.compact(view) > revision;
        byte[] to = HistoryKey.startOf(new Revision(revision + 1, 0));
        long bytesEnd = readBytes + STEP_BYTES_MAX;
        try (Cursor rows = view.scan(Keyspace.HISTORY, from, to, Direction.FORWARD)) {
            for (int row = 0; rows.next(); row++) {
                if (row == STEP_ROWS_MAX || readBytes >= bytesEnd) {
                    from = rows.key();
                    return;
                }
                Outline outline = rows.outline();
                if (outline != null && !outline.userKey().startsWith(prefix)) {
                    readBytes += rows.valueBytes();
                    continue;
                }
                ByteBuffer record = rows.borrowValue();
                readBytes += record.remaining();
                KeyValue version = Records.parse(record);
                if (version.getKey().startsWith(prefix)) {
                    visitor.visit(version, isLive(view, rows.key(), version));
                }
            }
        }
        finished = true;
    }

    private boolean isLive(View view, byte[] historyKey, KeyValue version) {
        if (HistoryKey.kind(historyKey) == ChangeKind.TOMBSTONE) {
            return false;
        }
        byte[] key = version.getKey().toByteArray();
        KeyMetadata latest = new LatestVersions(view).metadata(key);
        if (latest != null && latest.modRevision() <= revision) {
            return latest.equals(KeyMetadata.of(version));
        }
        // The key may have been written or deleted since the scan began.
        byte[] newest = IndexKey.of(key, revision, Long.MAX_VALUE);
        try (Cursor changes =
                view.scan(Keyspace.INDEX, newest, IndexKey.endOf(key), Direction.FORWARD)) {
            return changes.next()
                    && HistoryKey.revision(historyKey)
                            .equals(
                                    new Revision(
                                            IndexKey.main(changes.key()),
                                            IndexKey.sub(changes.key())));
        }
    }
}
