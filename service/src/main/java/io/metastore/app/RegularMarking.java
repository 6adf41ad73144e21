package io.metastore.app;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Lets the collector mark the heap regularly, also under load. By itself, G1 waits until garbage
 * has nearly filled the heap, takes that for need, and enlarges the heap each time. Marking costs
 * what is alive, so this is for members whose data is not on the heap.
 */
final class RegularMarking {
    static final Duration PERIOD = Duration.ofSeconds(30);

    private RegularMarking() {}

    /** Marks after each period, until the process ends. */
    static void start(Duration period) {
        CompletableFuture.delayedExecutor(period.toMillis(), TimeUnit.MILLISECONDS)
                .execute(
                        () -> {
                            if (isConcurrent()) {
                                System.gc();
                                start(period);
                            }
                        });
    }

    /** With other options than those of {@code jvm.options}, all requests would wait. */
    private static boolean isConcurrent() {
        var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        return jvm != null
                && Boolean.parseBoolean(jvm.getVMOption("UseG1GC").getValue())
                && Boolean.parseBoolean(jvm.getVMOption("ExplicitGCInvokesConcurrent").getValue());
    }
}
