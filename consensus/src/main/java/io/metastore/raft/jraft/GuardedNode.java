package io.metastore.raft.jraft;

import com.alipay.sofa.jraft.entity.PeerId;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The library's node, with a way to ask it that cannot hang. Its getters need a lock that it also
 * holds while it writes its vote, and while it waits for room in a queue. If the disk or the apply
 * thread hangs, they would take the event loops and the timer with them. Any thread.
 */
final class GuardedNode extends ReadingNode {
    private static final long PATIENCE_MILLIS = 100;

    /** Whether the last attempt to get the lock has failed. The next one does not wait then. */
    private volatile boolean blocked;

    GuardedNode(String group, PeerId self) {
        super(group, self);
    }

    /** Calls getters of this node, or returns {@code otherwise} if they would have to wait. */
    <T> T unlessBlocked(Supplier<T> getters, T otherwise) {
        boolean locked = tryLock();
        if (blocked == locked) {
            blocked = !locked;
        }
        if (!locked) {
            return otherwise;
        }
        try {
            return getters.get();
        } finally {
            readLock.unlock();
        }
    }

    /** Runs an action while the node takes no entries. Waits for the lock. */
    void exclusively(Runnable action) {
        writeLock.lock();
        try {
            action.run();
        } finally {
            writeLock.unlock();
        }
    }

    private boolean tryLock() {
        if (readLock.tryLock()) {
            return true;
        }
        try {
            return !blocked && readLock.tryLock(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Whether the lock has been held for too long, and still is. */
    boolean isBlocked() {
        return blocked && unlessBlocked(() -> false, true);
    }
}
