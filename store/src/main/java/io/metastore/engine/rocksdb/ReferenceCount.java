package io.metastore.engine.rocksdb;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Protects a native resource. It is released after its owner has closed it and the last user has
 * left, so no thread can access freed memory. Any thread.
 */
final class ReferenceCount {
    private final Runnable release;

    /** The number of users, plus one for the owner until it closes. */
    private final AtomicInteger users = new AtomicInteger(1);

    private final AtomicBoolean closed = new AtomicBoolean();

    /**
     * @param release releases the resource. Runs once, on the thread that leaves last
     */
    ReferenceCount(Runnable release) {
        this.release = release;
    }

    /** Adds a user, who must call {@link #leave}. Returns false if the owner has closed. */
    boolean enter() {
        if (closed.get()) {
            return false;
        }
        int count = users.get();
        while (count > 0) {
            if (users.compareAndSet(count, count + 1)) {
                return true;
            }
            count = users.get();
        }
        return false;
    }

    void leave() {
        if (users.decrementAndGet() == 0) {
            release.run();
        }
    }

    /** Called by the owner. Further calls have no effect. */
    void close() {
        if (closed.compareAndSet(false, true)) {
            leave();
        }
    }
}
