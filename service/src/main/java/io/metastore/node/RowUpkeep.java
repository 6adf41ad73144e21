package io.metastore.node;

import io.metastore.engine.Engine;
import io.metastore.engine.TenantSweep;
import io.metastore.engine.TenantUsage;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.runtime.TaskScheduler;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The work on the engine that all tenants share: one flush for many compactions, and deleting the
 * rows of those that were removed. It runs on the thread of compactions; any thread may ask for it.
 */
final class RowUpkeep {
    static final long FLUSH_MILLIS = 30_000;

    /** Leaves most of the time to writes. */
    private static final long STEP_PAUSE_MILLIS = 4;

    private final Engine engine;
    private final TaskScheduler thread;
    private final Consumer<Throwable> failed;
    private final AtomicBoolean flushing = new AtomicBoolean();
    private final LongSupplier randomLongs;
    private boolean sweeping;

    RowUpkeep(Engine engine, NodeEnvironment environment) {
        this.engine = engine;
        thread = environment.compaction();
        failed = environment.events()::failed;
        randomLongs = environment.randomLongs();
    }

    /** An engine on disk releases space only once the deletions are written. */
    void flushSoon() {
        if (flushing.compareAndSet(false, true)) {
            later(
                    FLUSH_MILLIS,
                    () -> {
                        flushing.set(false);
                        engine.flush();
                    });
        }
    }

    /** Counts the rows of a tenant if a program of level 7 has written them last. */
    void count(int tenant) {
        TenantUsage usage = TenantUsage.read(engine, tenant);
        if (usage != null && !usage.isCounted()) {
            later(0, () -> TenantUsage.count(engine, tenant, randomLongs.getAsLong()));
        }
    }

    void sweep() {
        later(
                0,
                () -> {
                    if (!sweeping) {
                        step();
                    }
                });
    }

    private void step() {
        boolean before = sweeping;
        sweeping = TenantSweep.step(engine);
        if (sweeping) {
            later(STEP_PAUSE_MILLIS, this::step);
        } else if (before) {
            flushSoon();
        }
    }

    private void later(long millis, Runnable work) {
        thread.after(
                millis,
                () -> {
                    try {
                        work.run();
                    } catch (RuntimeException e) {
                        failed.accept(e);
                    }
                });
    }
}
