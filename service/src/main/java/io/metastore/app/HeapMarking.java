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

/**
 * Lets the collector mark the heap before that is needed. By itself, G1 waits until garbage has
 * nearly filled the heap, takes that for need, and enlarges the heap each time.
 */
final class HeapMarking {
    static final Duration PERIOD = Duration.ofSeconds(30);

    private static final Duration LOOKING = Duration.ofSeconds(1);

    /** Less garbage is not worth a marking. */
    private static final long GROWTH_BYTES_MIN = 64 << 20;

    /** With more, a marking has to wait for garbage. */
    private static final long LITTLE_DATA_BYTES = 32 << 20;

    /** Fewer slabs are not worth a marking. */
    private static final long GIVEN_UP_BYTES_MIN = 16 << 20;

    /**
     * With deltas, each write gives up the room of a value, so a busy member would mark at each
     * look. For so many looks after a marking, it waits for more, as far as its memory allows.
     */
    private static final int EARLY_LOOKS = 5;

    /** How much garbage is worth a marking. */
    private interface Threshold {
        /**
         * @param looks since the last marking
         */
        long bytes(long aliveBytes, long looks);
    }

    private HeapMarking() {}

    /**
     * Marks after each period, while little data is on the heap. A marking costs what is alive.
     *
     * @param dataBytes the data that the engine keeps there
     */
    static void regularly(Duration period, LongSupplier dataBytes) {
        start(period, () -> dataBytes.getAsLong() < LITTLE_DATA_BYTES);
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
        BooleanSupplier givenUp =
                givenUp(direct::getMemoryUsed, slabBytes, Runtime.getRuntime().maxMemory());
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            if (pool.getName().equals("G1 Old Gen")) {
                BooleanSupplier grown = grown(() -> pool.getUsage().getUsed());
                start(LOOKING, () -> grown.getAsBoolean() || givenUp.getAsBoolean());
            }
        }
    }

    /** Marks when the machine runs out of memory; see {@link TightHeap}. */
    static void whenTight() {
        if (isConcurrent()) {
            start(LOOKING, TightHeap.ofProcess()::look);
        }
    }

    static BooleanSupplier grown(LongSupplier usedBytes) {
        return grownBy(usedBytes, (alive, looks) -> Math.max(alive / 2, GROWTH_BYTES_MIN));
    }

    /** Direct buffers that are no slabs of the engine are mostly those that it has given up. */
    static BooleanSupplier givenUp(
            LongSupplier directBytes, LongSupplier slabBytes, long heapBytes) {
        long earlyBytesMin =
                Math.max(GIVEN_UP_BYTES_MIN, Math.min(GROWTH_BYTES_MIN, heapBytes / 32));
        return grownBy(
                () -> directBytes.getAsLong() - slabBytes.getAsLong(),
                (others, looks) ->
                        Math.max(
                                slabBytes.getAsLong() / 4,
                                looks <= EARLY_LOOKS ? earlyBytesMin : GIVEN_UP_BYTES_MIN));
    }

    /** The least use since the last marking stands for what is alive. */
    private static BooleanSupplier grownBy(LongSupplier usedBytes, Threshold growth) {
        var looks = new AtomicLong();
        var least = new AtomicLong(Long.MAX_VALUE);
        return () -> {
            long used = usedBytes.getAsLong();
            long alive = least.accumulateAndGet(used, Math::min);
            boolean due = used - alive >= growth.bytes(alive, looks.incrementAndGet());
            if (due) {
                least.set(used);
                looks.set(0);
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
