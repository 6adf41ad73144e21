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
import io.metastore.mvcc.PieceBudget;
import io.metastore.mvcc.PreviousVersions;
import io.metastore.mvcc.ReadTxn;
import io.metastore.mvcc.RevisionEvents;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.mvcc.row.Revision;
import io.metastore.node.access.Caller;
import io.metastore.node.traffic.Target;
import java.io.Serial;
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
     * Some changes in order. Those of a large revision are divided over several pages.
     *
     * @param next where the next page begins
     * @param compactRevision not 0 if the first revision has been compacted
     */
    public record Events(List<Event> events, Revision next, long compactRevision) {}

    /** Fails with COMPACTED if the rest of a revision is gone whose beginning has been read. */
    public CompletionStage<Events> changes(
            ByteString key,
            ByteString end,
            Revision from,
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
                    var replay = new Replay(txn, room, range, from, withPrevious);
                    if (from.sub() > 0) {
                        return replay.piece();
                    }
                    return from.main() < txn.compactRevision()
                            ? replay.compacted()
                            : replay.page(history, Math.min(to, txn.revision()));
                });
    }

    /** The reading of one page of changes. */
    private record Replay(
            ReadTxn txn, AnswerRoom room, KeyRange range, Revision from, boolean withPrevious) {

        /** The revisions before the first large one, or else the beginning of that. */
        Events page(HistoryReader history, long to) {
            try {
                return wholeRevisions(history, to);
            } catch (LargeRevisionException large) {
                if (large.revision > from.main()) {
                    return page(history, large.revision - 1);
                }
                // A piece needs the state before its revision.
                return from.main() == txn.compactRevision() ? compacted() : piece();
            }
        }

        private Events wholeRevisions(HistoryReader history, long to) {
            // Only a replay with previous versions shows each change before it keeps it.
            var request =
                    new HistoryRequest(
                            range, from.main(), to, true, ChangeReader.REVISIONS_MAX, PAGE_BYTES);
            var deletions = new DeletionLimit();
            var previous =
                    new PreviousVersions(
                            change -> {
                                deletions.count(change);
                                return withPrevious;
                            },
                            bytes -> {
                                throw new LargeRevisionException(from.main());
                            });
            HistoryPage page = history.read(request, previous);
            List<Event> events = new ArrayList<>();
            for (Change change : page.changes()) {
                Event event = change.event(withPrevious);
                room.take(event.getSerializedSize() + AnswerRoom.VERSION_BYTES);
                events.add(event);
            }
            return new Events(events, new Revision(page.nextRevision(), 0), 0);
        }

        Events piece() {
            RevisionEvents.Piece piece =
                    new RevisionEvents(from.main(), range, type -> true)
                            .read(txn, from.sub(), new PieceBudget(room, PAGE_BYTES));
            return new Events(
                    piece.events().stream()
                            .map(one -> withPrevious ? one : one.toBuilder().clearPrevKv().build())
                            .toList(),
                    piece.isLast()
                            ? new Revision(from.main() + 1, 0)
                            : new Revision(from.main(), piece.nextSub()),
                    0);
        }

        Events compacted() {
            return new Events(List.of(), from, txn.compactRevision());
        }
    }

    /**
     * Ends a replay in a revision whose deletions are more than a page. The size of a request
     * limits what it puts, but it may delete all keys.
     */
    private static final class DeletionLimit {
        private long revision;
        private long bytes;

        void count(Change change) {
            if (change.revision() != revision) {
                revision = change.revision();
                bytes = 0;
            }
            if (change.type() == Event.EventType.DELETE) {
                bytes += change.kv().getSerializedSize() + AnswerRoom.VERSION_BYTES;
            }
            if (bytes > PAGE_BYTES) {
                throw new LargeRevisionException(revision);
            }
        }
    }

    private static final class LargeRevisionException extends RuntimeException {
        @Serial private static final long serialVersionUID = 1L;

        private final long revision;

        LargeRevisionException(long revision) {
            super(null, null, false, false);
            this.revision = revision;
        }
    }

    /** In seconds since 1970; 0 for a revision without a time. */
    public CompletionStage<List<Long>> secondsOf(List<Long> revisions, Caller caller) {
        return reader.read(
                true,
                caller,
                (txn, room) -> revisions.stream().map(txn.times()::secondOf).toList());
    }
}
