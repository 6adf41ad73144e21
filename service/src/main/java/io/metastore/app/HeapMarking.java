package io.metastore.app;

import com.google.common.util.concurrent.Uninterruptibles;
import com.sun.management.HotSpotDiagnosticMXBean;
import io.metastore.jdk.Threads;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/**
 * Lets the collector mark the heap before that is needed. By itself, G1 waits until garbage has
 * nearly filled the heap, takes that for need, and enlarges the heap each time.
 */
final class HeapMarking {
    static final Duration PERIOD = Duration.ofSeconds(30);

    private static final Duration LOOKING = Duration.ofSeconds(1);

    /** Less garbage is not worth a marking. */
    private static final long GROWTH_BYTES_MIN = 64 << 20;

    /**
     * With deltas, each write gives up the room of a value. A large heap marks less often for that.
     */
    private static final long GIVEN_UP_BYTES_MIN =
            Math.max(16 << 20, Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 32));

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
     * data the heap holds. Also marks when the engine has given up memory outside the heap, which
     * only a marking frees.
     */
    static void whenGrown(LongSupplier slabBytes) {
        BufferPoolMXBean direct =
                ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                        .filter(pool -> pool.getName().equals("direct"))
                        .findFirst()
                        .orElseThrow();
        BooleanSupplier givenUp = givenUp(direct::getMemoryUsed, slabBytes);
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            if (pool.getName().equals("G1 Old Gen")) {
                BooleanSupplier grown = grown(() -> pool.getUsage().getUsed());
                start(LOOKING, () -> grown.getAsBoolean() || givenUp.getAsBoolean());
            }
        }
    }

    static BooleanSupplier grown(LongSupplier usedBytes) {
        return grownBy(usedBytes, alive -> Math.max(alive / 2, GROWTH_BYTES_MIN));
    }

    /** Direct buffers that are no slabs of the engine are mostly those that it has given up. */
    static BooleanSupplier givenUp(LongSupplier directBytes, LongSupplier slabBytes) {
        return grownBy(
                () -> directBytes.getAsLong() - slabBytes.getAsLong(),
                others -> Math.max(slabBytes.getAsLong() / 4, GIVEN_UP_BYTES_MIN));
    }

    /** The least use since the last marking stands for what is alive. */
    private static BooleanSupplier grownBy(LongSupplier usedBytes, LongUnaryOperator growth) {
        var least = new AtomicLong(Long.MAX_VALUE);
        return () -> {
            long used = usedBytes.getAsLong();
            long alive = least.accumulateAndGet(used, Math::min);
            boolean due = used - alive >= growth.applyAsLong(alive);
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

    /**
     * Whether the JVM's options suit values outside the heap: only markings free them, and a limit
     * for direct memory that somebody has set may have no room for them.
     */
    static boolean allowsSlabs() {
        return isConcurrent() && option("MaxDirectMemorySize").equals("0");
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
        return option("UseG1GC").equals("true")
                && option("ExplicitGCInvokesConcurrent").equals("true")
                && option("DisableExplicitGC").equals("false");
    }

    private static String option(String name) {
        try {
            var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            return jvm == null ? "" : jvm.getVMOption(name).getValue();
        } catch (IllegalArgumentException ofAnotherJvm) {
            return "";
        }
    }
}
