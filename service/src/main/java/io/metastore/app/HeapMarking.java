package io.metastore.app;

import com.google.common.util.concurrent.Uninterruptibles;
import com.sun.management.HotSpotDiagnosticMXBean;
import io.metastore.jdk.Threads;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Lets the collector mark the heap before that is needed. By itself, G1 waits until garbage has
 * nearly filled the heap, takes that for need, and enlarges the heap each time.
 */
final class HeapMarking {
    static final Duration PERIOD = Duration.ofSeconds(30);

    private static final Duration LOOKING = Duration.ofSeconds(1);

    /** Less garbage is not worth a marking. */
    private static final long GROWTH_BYTES_MIN = 64 << 20;

    private HeapMarking() {}

    /**
     * Marks after each period. That costs what is alive, so it is for members whose data is not on
     * the heap.
     */
    static void regularly(Duration period) {
        start(period, () -> true);
    }

    /**
     * Marks when the old objects have grown by half, so the cost follows the garbage, however much
     * data the heap holds.
     */
    static void whenGrown() {
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            if (pool.getName().equals("G1 Old Gen")) {
                start(LOOKING, grown(() -> pool.getUsage().getUsed()));
            }
        }
    }

    /** The least use since the last marking stands for what is alive. */
    static BooleanSupplier grown(LongSupplier usedBytes) {
        var least = new AtomicLong(Long.MAX_VALUE);
        return () -> {
            long used = usedBytes.getAsLong();
            long alive = least.accumulateAndGet(used, Math::min);
            boolean due = used - alive >= Math.max(alive / 2, GROWTH_BYTES_MIN);
            if (due) {
                least.set(used);
            }
            return due;
        };
    }

    private static void start(Duration pause, BooleanSupplier due) {
        Threads.start(
                "heap-marking",
                () -> {
                    do {
                        Uninterruptibles.sleepUninterruptibly(pause);
                    } while (!due.getAsBoolean() || mark());
                });
    }

    /** Returns whether it could. */
    private static boolean mark() {
        boolean possible = isConcurrent();
        if (possible) {
            System.gc();
        }
        return possible;
    }

    /** With other options than those of {@code jvm.options}, all requests would wait. */
    private static boolean isConcurrent() {
        var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        return jvm != null
                && Boolean.parseBoolean(jvm.getVMOption("UseG1GC").getValue())
                && Boolean.parseBoolean(jvm.getVMOption("ExplicitGCInvokesConcurrent").getValue());
    }
}
