package io.metastore.node.browse;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.Event;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.Change;
import io.metastore.mvcc.HistoryPage;
import io.metastore.mvcc.HistoryReader;
import io.metastore.mvcc.HistoryRequest;
import io.metastore.mvcc.KeyWalk;
import io.metastore.mvcc.PreviousVersions;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.node.access.Caller;
import io.metastore.node.traffic.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Reads whole ranges and their changes in small pages, without counting what follows. Any thread.
 */
public record PastReader(StateReader reader, HistoryReader history) {

    private static final int PAGE_BYTES = 256 << 10;
    private static final int PAGE_ROWS = 4_000;

    /**
     * Some keys in order; there may be none although more follow.
     *
     * @param next where the next page begins, or null
     */
    public record Keys(long revision, List<KeyValue> versions, @Nullable ByteString next) {}

    /**
     * With the revision 0, the present ones. The caller must be allowed to read all of the range.
     */
    public CompletionStage<Keys> keys(
            ByteString key, ByteString end, long revision, boolean withValues, Caller caller) {
        KeyRange range = KeyRange.of(key, end);
        return reader.read(
                Target.of(key, end),
                revision != 0,
                caller,
                (txn, room) -> {
                    ReadAccess.requireAll(range, caller);
                    long at = txn.resolve(revision);
                    List<KeyValue> versions = new ArrayList<>();
                    if (range.isEmpty()) {
                        return new Keys(at, versions, null);
                    }
                    try (KeyWalk walk = txn.walk(range, at, PAGE_ROWS)) {
                        for (long bytes = 0; walk.next(); ) {
                            if (bytes >= PAGE_BYTES) {
                                return new Keys(at, versions, walk.key());
                            }
                            KeyValue version =
                                    withValues
                                            ? walk.version()
                                            : KeyValue.newBuilder()
                                                    .setKey(walk.key())
                                                    .setModRevision(walk.modRevision())
                                                    .build();
                            room.take(version.getSerializedSize() + AnswerRoom.VERSION_BYTES);
                            bytes += version.getSerializedSize() + AnswerRoom.VERSION_BYTES;
                            versions.add(version);
                        }
                        return new Keys(at, versions, walk.stoppedAt());
                    }
                });
    }

    /**
     * Some changes in order.
     *
     * @param next the revision at which the next page begins
     * @param compactRevision not 0 if the first revision has been compacted
     */
    public record Events(List<Event> events, long next, long compactRevision) {}

    public CompletionStage<Events> changes(
            ByteString key,
            ByteString end,
            long from,
            long to,
            boolean withPrevious,
            Caller caller) {
        KeyRange range = KeyRange.of(key, end);
        return reader.read(
                Target.of(key, end),
                true,
                caller,
                (txn, room) -> {
                    ReadAccess.requireAll(range, caller);
                    if (from < txn.compactRevision()) {
                        return new Events(List.of(), from, txn.compactRevision());
                    }
                    var request =
                            new HistoryRequest(
                                    range,
                                    from,
                                    to,
                                    withPrevious,
                                    ChangeReader.REVISIONS_MAX,
                                    PAGE_BYTES);
                    HistoryPage page =
                            history.read(request, new PreviousVersions(change -> true, room));
                    List<Event> events = new ArrayList<>();
                    for (Change change : page.changes()) {
                        room.take(change.kv().getSerializedSize() + AnswerRoom.VERSION_BYTES);
                        events.add(change.event(withPrevious));
                    }
                    return new Events(events, page.nextRevision(), 0);
                });
    }

    /** In seconds since 1970; 0 for a revision without a time. */
    public CompletionStage<List<Long>> secondsOf(List<Long> revisions, Caller caller) {
        return reader.read(
                true,
                caller,
                (txn, room) -> revisions.stream().map(txn.times()::secondOf).toList());
    }
}
