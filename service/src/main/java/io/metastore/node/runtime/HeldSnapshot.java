package io.metastore.node.runtime;

import io.metastore.mvcc.HeldState;
import io.metastore.mvcc.MvccStore;
import io.metastore.mvcc.ReadTxn;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The engine's snapshot from which one large response is read, so that a compaction cannot overtake
 * its client.
 *
 * <p>A snapshot keeps removed data in memory or on the disk. So it is released when the memory
 * engine asks for that, and when nothing has been read for {@link #IDLE_MILLIS}. The next read then
 * takes a new one, which has the same keys at the same revision unless that was compacted.
 *
 * <p>One thread at a time reads, and any may close it. The engine is never called under the lock,
 * because it calls {@link #release} under its own.
 */
public final class HeldSnapshot implements HeldState {
    public static final long IDLE_MILLIS = 30_000;

    private final MvccStore store;

    /** Null during a read, and after a release. */
    private @Nullable ReadTxn parked;

    private boolean released;
    private boolean closed;
    private volatile boolean wasRead;

    public HeldSnapshot(MvccStore store) {
        this.store = store;
    }

    @Override
    public <T> T read(Function<ReadTxn, T> reader) {
        wasRead = true;
        ReadTxn held = unpark(false);
        ReadTxn txn = held != null ? held : store.readSlowly(this::release);
        try {
            return reader.apply(txn);
        } finally {
            if (!park(txn)) {
                txn.close();
            }
        }
    }

    /** Looks for reads until it is closed. */
    public void releaseWhenIdle(TaskScheduler timer) {
        wasRead = false;
        timer.after(
                IDLE_MILLIS,
                () -> {
                    if (!wasRead) {
                        release();
                    }
                    if (!isClosed()) {
                        releaseWhenIdle(timer);
                    }
                });
    }

    public synchronized boolean isClosed() {
        return closed;
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        release();
    }

    /** During a read, it takes effect when that ends. */
    private void release() {
        ReadTxn txn = unpark(true);
        if (txn != null) {
            txn.close();
        }
    }

    private synchronized @Nullable ReadTxn unpark(boolean forRelease) {
        ReadTxn txn = parked;
        parked = null;
        released = forRelease;
        return txn;
    }

    private synchronized boolean park(ReadTxn txn) {
        if (released || closed) {
            return false;
        }
        parked = txn;
        return true;
    }
}
