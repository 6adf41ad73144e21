package io.metastore.node.lock;

import com.google.protobuf.ByteString;
import io.metastore.mvcc.KeyWalk;
import io.metastore.mvcc.ReadTxn;
import io.metastore.mvcc.row.KeyMetadata;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.node.access.Caller;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Finds the locks that leases own. Each lock has one owner, so it is found once. One thread. */
final class LockFinder {
    /** Keys of a queue that are shown. */
    static final int QUEUE_MAX = 1_000;

    /** Keys of all queues together, after which a page ends. */
    static final int QUEUES_KEYS_MAX = 10_000;

    private static final Comparator<ListedLock.Entry> BY_AGE =
            Comparator.comparingLong(ListedLock.Entry::createRevision);

    private final ReadTxn txn;
    private final Caller caller;
    private final Map<ByteString, Optional<ListedLock>> queues = new HashMap<>();
    private final List<ListedLock> found = new ArrayList<>();
    private int keysRead;
    private boolean restricted;

    LockFinder(ReadTxn txn, Caller caller) {
        this.txn = txn;
        this.caller = caller;
    }

    /** Looks whether a key means that its lease owns a lock. */
    void look(ByteString key, long lease) {
        ByteString name = QueueRequests.nameOf(key, lease);
        if (name != null) {
            queues.computeIfAbsent(name, this::queue)
                    .filter(lock -> lock.isOwnedBy(lease))
                    .ifPresent(found::add);
        }
    }

    /** Looks for the lock with a name. */
    void find(ByteString name) {
        queue(name).ifPresent(found::add);
    }

    private Optional<ListedLock> queue(ByteString name) {
        KeyRange range = KeyRange.of(QueueRequests.prefix(name), QueueRequests.prefixEnd(name));
        if (!caller.mayRead(range)) {
            restricted = true;
            return Optional.empty();
        }
        // The order of the keys is not that of the queue, so any of them may be the owner's.
        Queue<ListedLock.Entry> oldest = new PriorityQueue<>(BY_AGE.reversed());
        boolean more = false;
        try (KeyWalk walk = txn.walk(range, 0, Long.MAX_VALUE)) {
            while (walk.next()) {
                keysRead++;
                ListedLock.Entry entry = entry(name, walk.key());
                if (entry != null) {
                    oldest.add(entry);
                }
                if (oldest.size() > QUEUE_MAX) {
                    oldest.remove();
                    more = true;
                }
            }
        }
        return oldest.isEmpty()
                ? Optional.empty()
                : Optional.of(new ListedLock(name, oldest.stream().sorted(BY_AGE).toList(), more));
    }

    /** Other keys below the name are no part of the lock. */
    private ListedLock.@Nullable Entry entry(ByteString name, ByteString key) {
        KeyMetadata metadata = txn.metadata(key);
        return metadata != null && name.equals(QueueRequests.nameOf(key, metadata.lease()))
                ? new ListedLock.Entry(key, metadata.lease(), metadata.createRevision())
                : null;
    }

    List<ListedLock> found() {
        return found;
    }

    /** Whether so much has been read that the page should end. */
    boolean isUsedUp() {
        return keysRead >= QUEUES_KEYS_MAX;
    }

    /** Whether there may be locks that the caller may not see. */
    boolean isRestricted() {
        return restricted;
    }
}
