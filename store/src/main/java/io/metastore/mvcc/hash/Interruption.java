package io.metastore.mvcc.hash;

import java.util.concurrent.CancellationException;

/** Ends long scans when their thread is interrupted. */
final class Interruption {
    private Interruption() {}

    /**
     * Throws if the thread has been interrupted, and leaves the interrupt status set.
     *
     * @throws CancellationException if it has been interrupted
     */
    static void check() {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("the thread is to stop");
        }
    }
}
