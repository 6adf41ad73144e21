package io.metastore.node.replication;

import io.metastore.tracing.Phase;
import io.metastore.tracing.RequestTrace;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Notes when a traced command begins each phase. The apply thread only reads the clock; the spans
 * are made where the response is delivered. Any thread.
 */
final class CommandPhases {
    private final RequestTrace trace;
    private final LongSupplier nanoTime;
    private final Map<Phase, Long> startNanos = new EnumMap<>(Phase.class);
    private @Nullable Long endNanos;

    /** The command is in the queue from now on. */
    CommandPhases(RequestTrace trace, LongSupplier nanoTime) {
        this.trace = trace;
        this.nanoTime = nanoTime;
        startNanos.put(Phase.QUEUE, nanoTime.getAsLong());
    }

    /** Ends the phase before. A command that is sent again stays in its phase. */
    synchronized void enter(Phase phase) {
        startNanos.putIfAbsent(phase, nanoTime.getAsLong());
    }

    synchronized void applied() {
        endNanos = nanoTime.getAsLong();
    }

    /** Reports the phases. If the command has failed, the one that it was in lasts until now. */
    synchronized void report() {
        Map.Entry<Phase, Long> last = null;
        for (Map.Entry<Phase, Long> next : startNanos.entrySet()) {
            if (last != null) {
                trace.passed(last.getKey(), last.getValue(), next.getValue());
            }
            last = next;
        }
        if (last != null) {
            long end = endNanos == null ? nanoTime.getAsLong() : endNanos;
            trace.passed(last.getKey(), last.getValue(), end);
        }
    }
}
