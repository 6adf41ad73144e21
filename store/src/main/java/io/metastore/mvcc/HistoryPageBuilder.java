package io.metastore.mvcc;

import com.google.common.base.Suppliers;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.View;
import io.metastore.mvcc.row.ChangeKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects changes, revision by revision, until a page is full.
 *
 * <p>One revision may delete all keys. If its previous versions alone are more than a page, it must
 * be the first revision of its page, and takes memory for them. So a reader that fails for lack of
 * memory has got everything before this revision, and can go on with {@link RevisionEvents}.
 *
 * <p>Other threads may read the previous versions of the newest changes at once. The page does not
 * depend on whether they do.
 */
final class HistoryPageBuilder {

    private static final int AHEAD_MAX = 64;

    /** A page also ends after so much of other keys, so that no read keeps its thread for long. */
    private static final long PASSED_BYTES_MAX = 16 << 20;

    /** Passing a row takes about as long as reading so many bytes. */
    private static final int ROW_BYTES = 1024;

    private record Pending(long revision, Change change, Supplier<@Nullable KeyValue> previous) {}

    private final View view;
    private final long compactRevision;
    private final HistoryRequest request;
    private final PreviousVersions previousVersions;
    private final Executor readAhead;
    private final Queue<Pending> pending = new ArrayDeque<>();
    private final List<Change> changes = new ArrayList<>();
    private long admitted;
    private int revisions;
    private long bytes;
    private long passedBytes;
    private long largestBytes = 1;
    private long takenBytes;

    /** The first revision that was admitted but did not fit. */
    private long end = Long.MAX_VALUE;

    // These are about the revision of the last change that has left the queue.
    private long main;
    private int firstChange;
    private long previousBytes;

    HistoryPageBuilder(
            ReadTxn txn, HistoryRequest request, PreviousVersions previous, Executor readAhead) {
        this.view = txn.view();
        this.compactRevision = txn.compactRevision();
        this.request = request;
        this.previousVersions = previous;
        this.readAhead = readAhead;
    }

    /**
     * Adds a change if its key is in the range. Revisions must not decrease.
     *
     * @return false if the page is full
     */
    @SuppressWarnings("ReturnValueIgnored") // The supplier keeps the result.
    boolean add(long revision, ChangeKind kind, KeyValue stored) {
        if (revision != admitted
                && (revisions++ == request.revisionsMax()
                        || bytes >= request.bytesMax()
                        || passedBytes >= PASSED_BYTES_MAX)) {
            end = revision;
            return false;
        }
        admitted = revision;
        if (!request.range().contains(stored.getKey())) {
            passedBytes += ROW_BYTES + stored.getValue().size();
            return true;
        }
        Change change = Change.stored(revision, kind, stored);
        KeyValue version = change.kv();
        boolean wanted = request.prevKv() && previousVersions.wanted().test(change);
        Supplier<@Nullable KeyValue> previous =
                wanted ? Suppliers.memoize(() -> previous(version, revision)) : () -> null;
        pending.add(new Pending(revision, change, previous));
        largestBytes = Math.max(largestBytes, version.getSerializedSize());
        if (wanted && fitting() > 0) {
            readAhead.execute(previous::get);
        }
        return completeAllBut(AHEAD_MAX);
    }

    /** The changes that will probably still fit. A large revision takes a page's size at a time. */
    private long fitting() {
        long room = request.bytesMax() - bytes % request.bytesMax();
        return changes.isEmpty() ? 0 : room / largestBytes;
    }

    private boolean completeAllBut(int left) {
        while (pending.size() > Math.min(left, fitting())) {
            if (!complete(pending.remove())) {
                pending.clear();
                end = main;
                return false;
            }
        }
        return true;
    }

    /** Returns false if the page must end before the revision of this change. */
    private boolean complete(Pending next) {
        Change change = next.change();
        long before = bytes;
        if (next.revision() != main) {
            main = next.revision();
            firstChange = changes.size();
            previousBytes = 0;
            if (bytes >= request.bytesMax()) {
                return false;
            }
        }
        KeyValue previous = next.previous().get();
        if (previous != null && !makeRoom(previous.getSerializedSize())) {
            changes.subList(firstChange, changes.size()).clear();
            return false;
        }
        changes.add(previous == null ? change : new Change(change.type(), change.kv(), previous));
        bytes += change.kv().getSerializedSize();
        largestBytes = Math.max(largestBytes, bytes - before);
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
        // Small versions consist mostly of their objects, and each change has two.
        long memoryBytes = previousBytes + 2L * AnswerRoom.VERSION_BYTES * changes.size();
        previousVersions.room().take(memoryBytes - takenBytes);
        takenBytes = memoryBytes;
        return true;
    }

    /** Ends the page before {@code next}, or earlier if it is full. */
    HistoryPage build(long next) {
        completeAllBut(0);
        return new HistoryPage(changes, Math.min(next, end));
    }

    /** Any thread. */
    private @Nullable KeyValue previous(KeyValue version, long revision) {
        if (version.getCreateRevision() == revision || revision - 1 < compactRevision) {
            return null;
        }
        return new PastVersions(view, revision - 1).get(version.getKey());
    }
}
