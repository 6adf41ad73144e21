package io.metastore.node.browse;

import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.Change;
import io.metastore.mvcc.HistoryPage;
import io.metastore.mvcc.HistoryReader;
import io.metastore.mvcc.HistoryRequest;
import io.metastore.mvcc.ReadTxn;
import io.metastore.mvcc.TimeReader;
import io.metastore.mvcc.row.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Reads the changes of all keys with a prefix. Any thread. */
final class ChangeReader {
    /** Revisions that one page looks through, whatever keys they changed. */
    static final int REVISIONS_MAX = 10_000;

    private final HistoryReader history;

    ChangeReader(HistoryReader history) {
        this.history = history;
    }

    /**
     * @param state the state up to which changes are shown
     * @param readable what the caller may read, asked after the changes have been read
     */
    Changes read(
            ChangesRequest request,
            ReadTxn state,
            Supplier<ReadableKeys> readable,
            AnswerRoom room) {
        long current = state.revision();
        TimeReader times = state.times();
        long to = request.to() == 0 ? current : Math.min(request.to(), current);
        HistoryPage page =
                history.read(
                        new HistoryRequest(
                                KeyRange.ofPrefix(request.prefix()),
                                request.from(),
                                to,
                                false,
                                REVISIONS_MAX,
                                PageBudget.SHOWN_BYTES_MAX));
        ReadableKeys keys = readable.get();
        List<KeyChange> shown = new ArrayList<>();
        for (Change change : page.changes()) {
            if (keys.contains(change.kv().getKey())) {
                KeyChange entry = KeyChange.of(change, request.values(), times);
                room.take(entry.version().getSerializedSize() + AnswerRoom.VERSION_BYTES);
                shown.add(entry);
            }
        }
        long next = page.nextRevision() > to ? 0 : page.nextRevision();
        return new Changes(current, shown, next, keys.restricted());
    }
}
