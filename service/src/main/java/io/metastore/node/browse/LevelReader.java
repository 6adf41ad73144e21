package io.metastore.node.browse;

import com.google.protobuf.ByteString;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.ReadTxn;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.query.ByteSearch;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads one level of keys. It takes the next key, looks for the delimiter behind the prefix, and if
 * there is one continues behind all keys of that folder. The cost is one seek for each folder,
 * whatever is below it. Used once, by one thread.
 */
final class LevelReader {
    /** Rows that a page may read. At a past revision, deleted keys count as well. */
    static final long ROWS_MAX = 10_000;

    private final LevelRequest request;
    private final ReadableKeys keys;
    private final PageBudget budget;
    private final @Nullable ByteSearch delimiter;
    private final List<LevelEntry> entries = new ArrayList<>();

    LevelReader(LevelRequest request, ReadableKeys keys, AnswerRoom room) {
        this.request = request;
        this.keys = keys;
        this.budget = new PageBudget(room);
        this.delimiter = request.delimiter().isEmpty() ? null : new ByteSearch(request.delimiter());
    }

    Level read(ReadTxn txn) {
        long revision = txn.resolve(request.at().revision());
        try (ReadableWalk walk = new ReadableWalk(txn, keys, revision, ROWS_MAX)) {
            walk.seek(request.from().toByteArray());
            ByteString next = collect(walk);
            return new Level(revision, entries, next, keys.restricted());
        }
    }

    /** Returns where the next page begins, or null if there is none. */
    private @Nullable ByteString collect(ReadableWalk walk) {
        while (walk.next()) {
            if (entries.size() == request.limit()
                    || budget.shownBytes() >= request.bytesMax()
                    || budget.isUsedUp()) {
                return walk.key();
            }
            ByteString folder = folderOf(walk.key());
            if (folder == null) {
                LevelEntry.Key key = LevelEntry.Key.of(walk.version(), request.values());
                budget.read(key.valueBytes());
                budget.show(key.version());
                entries.add(key);
            } else {
                budget.show(folder.size());
                entries.add(new LevelEntry.Folder(folder));
                walk.seek(KeyRange.ofPrefix(folder).to());
            }
        }
        return walk.stoppedAt();
    }

    private @Nullable ByteString folderOf(ByteString key) {
        int at = delimiter == null ? -1 : delimiter.indexOf(key, request.prefix().size());
        return at < 0 ? null : key.substring(0, at + request.delimiter().size());
    }
}
