package io.metastore.node.kv;

import io.metastore.node.limits.MessageMemory;
import io.metastore.sharing.Budget;
import io.metastore.watch.WatchQuota;
import java.util.concurrent.Executor;

/** Memory for messages, for tests that are not about it. */
public final class AmpleMemory {
    private AmpleMemory() {}

    public static MessageMemory create() {
        return new MessageMemory(Integer.MAX_VALUE, 0, 0, () -> 0);
    }

    public static WatchPages pages(Executor readers) {
        return new WatchPages(create(), readers);
    }

    public static WatchQuota watchers() {
        return new WatchQuota(new Budget(() -> Long.MAX_VALUE), new Budget(() -> Long.MAX_VALUE));
    }

    public static MessageMemory.Reservation open() {
        return create().open();
    }
}
