package io.metastore.mvcc.hash;

import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.mvcc.row.HistoryKey;
import io.metastore.mvcc.row.IndexKey;
import io.metastore.mvcc.row.MetaRows;
import io.metastore.mvcc.row.Predecessors;
import io.metastore.mvcc.row.Records;
import io.metastore.mvcc.row.Revision;
import java.util.ArrayList;
import java.util.List;

/**
 * Versions at or below the compact revision that a newer version has superseded. Below the last
 * finished compaction, each key has at most one version. So every superseded version is the
 * predecessor of some change after that compaction, and a scan of these changes finds all of them.
 * This is also true during a compaction, because it removes a version no later than its successor.
 *
 * <p>Keeps up to {@value #REMEMBERED_MAX} versions in memory, which takes 16 MiB. If there are
 * more, each call of {@link #contains} reads INDEX.
 */
final class SupersededVersions {
    static final int REMEMBERED_MAX = 1 << 19;

    private static final int LOOKUPS_MAX = 100;

    private final View view;
    private final long compact;
    private final long revision;
    private final int rememberedMax;
    private final RevisionSet remembered = new RevisionSet();
    private boolean complete = true;

    private SupersededVersions(View view, long compact, long revision, int rememberedMax) {
        this.view = view;
        this.compact = compact;
        this.revision = revision;
        this.rememberedMax = rememberedMax;
    }

    /** The set for a view without a compaction. */
    static SupersededVersions none(View view) {
        return new SupersededVersions(view, MetaRows.NEVER_COMPACTED, 0, 0);
    }

    /**
     * Finds the versions at or below {@code compact} that are superseded at {@code revision}.
     *
     * @param finished the compact revision of the last finished compaction in {@code view}
     */
    static SupersededVersions find(
            View view, long finished, long compact, long revision, int rememberedMax) {
        var versions = new SupersededVersions(view, compact, revision, rememberedMax);
        versions.walk(Math.max(0, finished + 1));
        return versions;
    }

    /** Whether the version in a HISTORY row at or below the compact revision is superseded. */
    boolean contains(byte[] historyKey, Cursor row) {
        Revision at = HistoryKey.revision(historyKey);
        if (complete) {
            return remembered.contains(at.main(), at.sub());
        }
        byte[] userKey = Records.key(row).toByteArray();
        byte[] newest = IndexKey.of(userKey, revision, Long.MAX_VALUE);
        try (Cursor versions =
                view.scan(
                        Keyspace.INDEX, newest, IndexKey.afterSameKey(newest), Direction.FORWARD)) {
            // A row that is not in INDEX marks a restored revision. Nothing supersedes it.
            return versions.next()
                    && (IndexKey.main(versions.key()) != at.main()
                            || IndexKey.sub(versions.key()) != at.sub());
        }
    }

    private void walk(long firstMain) {
        byte[] start = HistoryKey.startOf(new Revision(firstMain, 0));
        byte[] end = HistoryKey.startOf(new Revision(revision + 1, 0));
        List<byte[]> lookups = new ArrayList<>();
        try (Cursor changes = view.scan(Keyspace.HISTORY, start, end, Direction.FORWARD)) {
            while (complete && changes.next()) {
                Revision at = HistoryKey.revision(changes.key());
                byte[] userKey = Records.key(changes).toByteArray();
                lookups.add(IndexKey.of(userKey, at.main(), at.sub()));
                if (lookups.size() == LOOKUPS_MAX) {
                    noteVersionsBefore(lookups);
                }
                Interruption.check();
            }
        }
        noteVersionsBefore(lookups);
    }

    private void noteVersionsBefore(List<byte[]> changes) {
        Predecessors.find(
                view,
                changes,
                (older, kind) -> {
                    if (complete && IndexKey.main(older) <= compact) {
                        // One more would double the table.
                        complete = remembered.size() < rememberedMax;
                        if (complete) {
                            remembered.add(IndexKey.main(older), IndexKey.sub(older));
                        }
                    }
                });
        changes.clear();
    }
}
