package io.metastore.mvcc.hash;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.metastore.engine.Cursor;
import io.metastore.engine.View;
import io.metastore.mvcc.row.ChangeKind;
import io.metastore.mvcc.row.HistoryKey;
import io.metastore.mvcc.row.IndexWalk;
import io.metastore.mvcc.row.KeyRange;
import java.nio.ByteBuffer;

/**
 * Hashes HISTORY the way etcd hashes its {@code key} bucket, which has the same rows: CRC32C over
 * the name of the bucket, then over key and value of each row up to the revision, in order. At or
 * below the compact revision, the hash covers only rows that are still needed at the revision (see
 * {@link HashScope.Kept}) and no tombstones. So the hash does not depend on the progress of
 * compaction.
 */
final class HistoryHash {
    private static final byte[] BUCKET = "key".getBytes(US_ASCII);

    private final View view;
    private final HashScope scope;
    private final int rememberedMax;

    private HistoryHash(View view, HashScope scope, int rememberedMax) {
        this.view = view;
        this.scope = scope;
        this.rememberedMax = rememberedMax;
    }

    /** Returns the hash of the rows that {@code scope} selects. Memory use is bounded. */
    static StoreHash of(View view, HashScope scope) {
        return of(view, scope, SupersededVersions.REMEMBERED_MAX);
    }

    static StoreHash of(View view, HashScope scope, int rememberedMax) {
        var hash = new RowsChecksum();
        hash.add(ByteBuffer.wrap(BUCKET));
        if (scope.revision() >= 0) {
            new HistoryHash(view, scope, rememberedMax).addTo(hash, scope.revision());
        }
        return new StoreHash(hash.part().checksum(), scope.compact(), scope.revision());
    }

    /**
     * Returns the beginning of a hash at {@code revision}: that of the rows up to {@code compact}.
     * A compaction to the revision must keep something, and may have run.
     */
    static int ofKept(View view, long finished, long compact, long revision) {
        var hash = new RowsChecksum();
        hash.add(ByteBuffer.wrap(BUCKET));
        var scope =
                new HashScope(finished, compact, revision, HashScope.Kept.LIVING_OR_JUST_DELETED);
        new HistoryHash(view, scope, SupersededVersions.REMEMBERED_MAX).addTo(hash, compact);
        return hash.part().checksum();
    }

    private void addTo(RowsChecksum hash, long last) {
        SupersededVersions superseded = superseded();
        try (Cursor rows = HistoryPart.rows(view, 0, last)) {
            while (rows.next()) {
                byte[] key = rows.key();
                if (HistoryKey.main(key) > scope.compact() || isKept(key, rows, superseded)) {
                    hash.add(rows);
                }
                Interruption.check();
            }
        }
    }

    static boolean isKept(byte[] key, Cursor row, SupersededVersions superseded) {
        return HistoryKey.kind(key) == ChangeKind.PUT && !superseded.contains(key, row);
    }

    private SupersededVersions superseded() {
        if (scope.compact() < 0) {
            return SupersededVersions.none(view);
        }
        // A finished compaction leaves the versions that were live at its revision.
        long neededAt = isAnythingKept(view, scope) ? scope.revision() : scope.compact();
        return SupersededVersions.find(
                view, scope.finished(), scope.compact(), neededAt, rememberedMax);
    }

    static boolean isAnythingKept(View view, HashScope scope) {
        try (IndexWalk living = new IndexWalk(view, KeyRange.everything(), scope.revision())) {
            if (living.next()) {
                return true;
            }
        }
        return scope.kept() == HashScope.Kept.LIVING_OR_JUST_DELETED
                && isTombstoneAt(view, scope.revision());
    }

    private static boolean isTombstoneAt(View view, long revision) {
        try (Cursor rows = HistoryPart.rows(view, revision, revision)) {
            while (rows.next()) {
                if (HistoryKey.kind(rows.key()) == ChangeKind.TOMBSTONE) {
                    return true;
                }
            }
        }
        return false;
    }
}
