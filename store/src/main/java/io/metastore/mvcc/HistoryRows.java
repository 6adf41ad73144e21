package io.metastore.mvcc;

import io.metastore.engine.Keyspace;
import io.metastore.engine.WriteBatch;
import io.metastore.mvcc.row.ChangeKind;
import io.metastore.mvcc.row.HistoryKey;
import io.metastore.mvcc.row.IndexKey;
import io.metastore.mvcc.row.Revision;

/**
 * Writes and removes rows of the history as they are, with the rows that follow from them, in the
 * state of a running member. It leaves the revisions to its caller. The thread of the batch.
 */
public final class HistoryRows {
    private HistoryRows() {}

    /** Adds a row behind all others. The level must allow shared values. */
    public static void put(WriteBatch batch, byte[] historyKey, byte[] userKey, byte[] record) {
        put(batch, historyKey, indexKey(historyKey, userKey), userKey, record);
    }

    static void put(
            WriteBatch batch, byte[] historyKey, byte[] indexKey, byte[] userKey, byte[] record) {
        ChangeKind kind = HistoryKey.kind(historyKey);
        batch.put(Keyspace.HISTORY, historyKey, record);
        batch.put(Keyspace.INDEX, indexKey, kind.row());
        if (kind == ChangeKind.TOMBSTONE) {
            batch.delete(Keyspace.LATEST, userKey);
        } else if (userKey.length > 0) {
            batch.putShared(Keyspace.LATEST, userKey, historyKey, record);
        }
    }

    /** Removes the last row. Its key does not exist afterwards, even if it has older rows. */
    public static void delete(WriteBatch batch, byte[] historyKey, byte[] userKey) {
        batch.delete(Keyspace.LATEST, userKey);
        batch.delete(Keyspace.INDEX, indexKey(historyKey, userKey));
        batch.delete(Keyspace.HISTORY, historyKey);
    }

    private static byte[] indexKey(byte[] historyKey, byte[] userKey) {
        Revision revision = HistoryKey.revision(historyKey);
        return IndexKey.of(userKey, revision.main(), revision.sub());
    }
}
