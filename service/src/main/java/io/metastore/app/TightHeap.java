package io.metastore.app;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import io.metastore.app.metrics.ProcessMemory;
import java.lang.management.ManagementFactory;
import java.util.function.DoubleSupplier;

/**
 * Takes the free room from the heap while the process nears the memory of its machine or container.
 * The collector usually keeps half of the heap free, to run less often. With 512 MiB, that room and
 * what lies outside the heap do not fit together, and the kernel would kill the member. One thread.
 */
final class TightHeap {
    // Parts of the machine's memory.
    private static final double EASY = 0.7;
    private static final double TIGHT = 0.8;
    private static final double URGENT = 0.88;

    private static final String FREE_MIN = "MinHeapFreeRatio";
    private static final String FREE_MAX = "MaxHeapFreeRatio";

    private final HotSpotDiagnosticMXBean jvm =
            ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    private final String usualFreeMin = jvm.getVMOption(FREE_MIN).getValue();
    private final String usualFreeMax = jvm.getVMOption(FREE_MAX).getValue();
    private final DoubleSupplier usedPart;
    private double used;
    private boolean tight;

    TightHeap(DoubleSupplier usedPart) {
        this.usedPart = usedPart;
    }

    static TightHeap ofProcess() {
        long machineBytes =
                ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                        .getTotalMemorySize();
        return new TightHeap(
                () -> ProcessMemory.ofThisProcess().anonymousBytes() / (double) machineBytes);
    }

    /** Returns whether a marking is due, after which the heap shrinks. */
    boolean look() {
        double before = used;
        used = usedPart.getAsDouble();
        if (!tight && used > TIGHT) {
            tight = true;
            keepFree("5", "15");
            return true;
        }
        if (tight && used < EASY) {
            tight = false;
            keepFree(usualFreeMin, usualFreeMax);
        }
        return used > URGENT && used > before;
    }

    private void keepFree(String percentMin, String percentMax) {
        // Java refuses a minimum above the maximum, also for a moment.
        jvm.setVMOption(FREE_MIN, "0");
        jvm.setVMOption(FREE_MAX, percentMax);
        jvm.setVMOption(FREE_MIN, percentMin);
    }
}
