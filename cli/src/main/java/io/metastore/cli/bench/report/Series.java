package io.metastore.cli.bench.report;

import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/**
 * The latencies and errors of one kind of request. Any thread can record without locking. One
 * thread reads.
 */
public final class Series {
    /** Longer latencies are recorded as this value. */
    public static final long LATENCY_NANOS_MAX = 3_600_000_000_000L;

    /** Number of significant digits. */
    private static final int DIGITS = 3;

    private final String name;
    private final LongSupplier nanoTime;
    private final Recorder recorder = new Recorder(LATENCY_NANOS_MAX, DIGITS);
    private final Histogram all = new Histogram(LATENCY_NANOS_MAX, DIGITS);
    private final Map<String, Failures> failures = new ConcurrentHashMap<>();
    private volatile long lastNanos;
    private @Nullable Histogram recycled;

    public Series(String name, LongSupplier nanoTime) {
        this.name = name;
        this.nanoTime = nanoTime;
        this.lastNanos = nanoTime.getAsLong();
    }

    public String name() {
        return name;
    }

    /** Records a success that started at the given time. */
    public void recordSince(long nanos) {
        long now = nanoTime.getAsLong();
        recorder.recordValue(Math.max(0, Math.min(now - nanos, LATENCY_NANOS_MAX)));
        lastNanos = now;
    }

    public void fail(Throwable failure) {
        Status status = Status.fromThrowable(failure);
        String text = status.getDescription();
        String example = text == null ? String.valueOf(failure.getMessage()) : text;
        fail(status.getCode().name(), 1, example);
    }

    /** Records failures with the same code. Only the first message is kept. */
    public void fail(String code, long count, String example) {
        failures.computeIfAbsent(code, unused -> new Failures(example)).count.addAndGet(count);
        lastNanos = nanoTime.getAsLong();
    }

    /** The latencies since the last call. Valid until the next call. */
    public Histogram interval() {
        Histogram interval = recorder.getIntervalHistogram(recycled);
        recycled = interval;
        all.add(interval);
        return interval;
    }

    public long succeeded() {
        return all.getTotalCount();
    }

    public long failed() {
        return failures.values().stream().mapToLong(kind -> kind.count.get()).sum();
    }

    /** Discards all data. */
    public void reset() {
        recorder.reset();
        all.reset();
        failures.clear();
        lastNanos = nanoTime.getAsLong();
    }

    /**
     * Returns the complete result.
     *
     * @param startNanos time at which the first request was due
     * @param plannedNanos planned duration of the requests
     */
    public SeriesResult result(long startNanos, long plannedNanos) {
        interval();
        List<FailureCount> counts =
                failures.entrySet().stream()
                        .map(kind -> kind.getValue().of(kind.getKey()))
                        .sorted((a, b) -> a.code().compareTo(b.code()))
                        .toList();
        long nanos = Math.max(lastNanos - startNanos, plannedNanos);
        return new SeriesResult(name, nanos, all.copy(), counts);
    }

    private static final class Failures {
        private final String example;
        private final AtomicLong count = new AtomicLong();

        Failures(String example) {
            this.example = example;
        }

        FailureCount of(String code) {
            return new FailureCount(code, count.get(), example);
        }
    }
}
