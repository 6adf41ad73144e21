package io.metastore.app.metrics;

import io.metastore.tracing.SpanCounts;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.atomic.LongAdder;

/** Counts spans by what became of them. Keep it as long as the metrics shall be seen. */
public final class TracingMetrics {
    private final Meters meters;

    public TracingMetrics(MeterRegistry registry) {
        meters = new Meters(registry);
    }

    /** Adds the metric, which a member without tracing does not have. */
    public SpanCounts register() {
        var counts = new SpanCounts();
        spans("sent", counts.sent());
        spans("failed", counts.failed());
        spans("dropped", counts.dropped());
        return counts;
    }

    private void spans(String result, LongAdder count) {
        meters.counter(
                "metastore_tracing_spans_total",
                "Number of spans that the collector took, that it failed to take, and that were"
                        + " dropped because too many waited.",
                count::sum,
                "result",
                result);
    }
}
