package io.metastore.node.lock;

import com.google.protobuf.ByteString;
import java.util.List;

/**
 * A lock or an election in a list: keys below one name that each end in the id of their lease.
 *
 * @param queue its keys, oldest first. The first one owns the lock; there is always one
 * @param more whether newer keys wait behind these
 */
public record ListedLock(ByteString name, List<Entry> queue, boolean more) {
    /** A key in the queue. Its create revision is the fencing token. */
    public record Entry(ByteString key, long lease, long createRevision) {}

    /** Copies the list. */
    public ListedLock {
        queue = List.copyOf(queue);
    }

    boolean isOwnedBy(long lease) {
        return queue.get(0).lease() == lease;
    }
}
