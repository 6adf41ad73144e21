package io.metastore.mvcc;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.mvccpb.Event.EventType;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Direction;
import io.metastore.engine.View;
import io.metastore.mvcc.row.ChangeKind;
import io.metastore.mvcc.row.KeyRange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects changes, revision by revision, until a page is full.
 *
 * <p>One revision may delete all keys. If its previous versions alone are more than a page, it must
 * be the first revision of its page, and takes memory for them. So a reader that fails for lack of
 * memory has got everything before this revision.
 */
final class HistoryPageBuilder {
    /** A message has at most 2 GiB, also as JSON. */
    private static final long PREVIOUS_BYTES_MAX = 1 << 30;

    private final View view;
    private final HistoryRequest request;
    private final long compactRevision;
    private final PreviousVersions previousVersions;
    private final List<Change> changes = new ArrayList<>();
    private long main;
    private int revisions;
    private long bytes;

    private long takenBytes;

    // These are about the revision that was admitted last.
    private int firstChange;
    private long previousBytes;

    HistoryPageBuilder(
            View view,
            HistoryRequest request,
            long compactRevision,
            PreviousVersions previousVersions) {
        this.view = view;
        this.request = request;
        this.compactRevision = compactRevision;
        this.previousVersions = previousVersions;
    }

    /**
     * Whether the page still has room for a change at {@code revision}. Revisions must not
     * decrease.
     */
    boolean admits(long revision) {
        if (revision == main) {
            return true;
        }
        if (revisions == request.revisionsMax() || bytes >= request.bytesMax()) {
            return false;
        }
        main = revision;
        revisions++;
        firstChange = changes.size();
        previousBytes = 0;
        return true;
    }

    /**
     * Adds the change that was admitted last, if its key is in the range.
     *
     * @return false if its revision needs a page of its own. This page then ends before it
     */
    boolean add(ChangeKind kind, KeyValue stored) {
        if (!request.range().contains(stored.getKey())) {
            return true;
        }
        KeyValue version =
                kind == ChangeKind.PUT ? stored : stored.toBuilder().setModRevision(main).build();
        EventType type = kind == ChangeKind.PUT ? EventType.PUT : EventType.DELETE;
        Change change = new Change(type, version, null);
        KeyValue previous =
                request.prevKv() && previousVersions.wanted().test(change)
                        ? previous(version)
                        : null;
        if (previous != null && !makeRoom(previous.getSerializedSize())) {
            changes.subList(firstChange, changes.size()).clear();
            return false;
        }
        changes.add(previous == null ? change : new Change(type, version, previous));
        bytes += version.getSerializedSize();
        return true;
    }

    private boolean makeRoom(int moreBytes) {
        bytes += moreBytes;
        previousBytes += moreBytes;
        if (previousBytes <= request.bytesMax()) {
            return true;
        }
        if (main > request.fromRevision()) {
            return false;
        }
        if (previousBytes > PREVIOUS_BYTES_MAX) {
            throw EtcdError.ANSWER_TOO_LARGE.exception();
        }
        previousVersions.room().take(previousBytes - takenBytes);
        takenBytes = previousBytes;
        return true;
    }

    HistoryPage build(long next) {
        return new HistoryPage(changes, next);
    }

    private @Nullable KeyValue previous(KeyValue version) {
        if (version.getCreateRevision() == main || main - 1 < compactRevision) {
            return null;
        }
        KeyRange key = KeyRange.of(version.getKey(), ByteString.EMPTY);
        List<KeyValue> found =
                new PastVersions(view, main - 1)
                        .scan(key, 1, Direction.FORWARD, AnswerRoom.UNBOUNDED);
        return found.isEmpty() ? null : found.get(0);
    }
}
