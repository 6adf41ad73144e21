package io.metastore.app.metrics;

import com.sun.management.OperatingSystemMXBean;
import io.metastore.api.admin.Vitals;
import io.metastore.node.health.MemberHealth;
import io.metastore.node.top.TopService;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Tells how this member was during a measurement of {@code top}, from counters that exist anyway.
 * Any thread.
 *
 * <p>Latency is no cause: a slow leader makes the requests of all members slow, and those of its
 * followers most. Pauses and syncs are a member's own.
 */
public final class ProcessVitals implements TopService.VitalsMeter {
    private static final double NEARLY_ALL = 0.99;
    private static final double HALF = 0.5;

    private static final double PAUSED_PERCENT_SLOW = 10;

    /** A disk is slow if half of its syncs exceed the first, or a hundredth the second. */
    private static final int USUAL_SYNC_MILLIS_MAX = 32;

    private static final int SYNC_MILLIS_MAX = 512;

    /** The counters and the state of the process at one time. */
    record Reading(
            long nanos,
            long cpuNanos,
            long pausedNanos,
            long diskWaitNanos,
            List<String> troubles) {}

    private final NodeHistograms histograms;
    private final Supplier<Reading> process;

    ProcessVitals(NodeHistograms histograms, Supplier<Reading> process) {
        this.histograms = histograms;
        this.process = process;
    }

    public static ProcessVitals of(NodeHistograms histograms, MemberHealth health) {
        var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        return new ProcessVitals(
                histograms,
                () ->
                        new Reading(
                                System.nanoTime(),
                                system.getProcessCpuTime(),
                                health.pausedNanos(),
                                health.diskWaitNanos(),
                                health.troubles()));
    }

    @Override
    public Supplier<Vitals> begin() {
        Reading first = process.get();
        var requests = new DurationCounts(histograms.requests());
        DurationCounts syncs = syncs();
        return () -> since(first, requests, syncs);
    }

    private DurationCounts syncs() {
        return new DurationCounts(List.of(histograms.walFsync()));
    }

    private Vitals since(Reading first, DurationCounts firstRequests, DurationCounts firstSyncs) {
        Reading last = process.get();
        double percentNanos = Math.max(1, last.nanos() - first.nanos()) / 100.0;
        Runtime runtime = Runtime.getRuntime();
        double paused = (last.pausedNanos() - first.pausedNanos()) / percentNanos;
        Vitals.Builder vitals =
                Vitals.newBuilder()
                        .setDiskWaitMillis(TimeUnit.NANOSECONDS.toMillis(last.diskWaitNanos()))
                        // A pause counts when it has ended, and may have begun before.
                        .setPausedPercent(Math.min(100, paused))
                        .setCpuPercent((last.cpuNanos() - first.cpuNanos()) / percentNanos)
                        .setHeapBytes(runtime.totalMemory() - runtime.freeMemory())
                        .setHeapBytesMax(runtime.maxMemory())
                        .addAllTroubles(last.troubles());
        var requests = new DurationCounts(histograms.requests());
        DurationCounts syncs = syncs();
        Optional.ofNullable(requests.quantileSince(firstRequests, NEARLY_ALL))
                .ifPresent(vitals::setLatencyMillis);
        Optional.ofNullable(syncs.quantileSince(firstSyncs, NEARLY_ALL))
                .ifPresent(vitals::setSyncMillis);
        int usualSyncMillis = Optional.ofNullable(syncs.quantileSince(firstSyncs, HALF)).orElse(0);
        return vitals.setCause(cause(vitals, usualSyncMillis)).build();
    }

    private static Vitals.Cause cause(Vitals.Builder vitals, int usualSyncMillis) {
        // A pause prolongs the sync that it falls into.
        if (vitals.getPausedPercent() >= PAUSED_PERCENT_SLOW) {
            return Vitals.Cause.PAUSED;
        }
        long longMillis = Math.max(vitals.getSyncMillis(), vitals.getDiskWaitMillis());
        return usualSyncMillis > USUAL_SYNC_MILLIS_MAX || longMillis > SYNC_MILLIS_MAX
                ? Vitals.Cause.DISK
                : Vitals.Cause.NONE;
    }
}
