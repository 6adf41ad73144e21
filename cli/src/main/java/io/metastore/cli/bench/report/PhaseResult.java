package io.metastore.cli.bench.report;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a phase.
 *
 * @param notSent number of requests that were due but not sent
 * @param unanswered number of requests without a response at the end
 * @param interrupted whether the user interrupted the phase
 * @param failure why the phase failed, or null
 */
public record PhaseResult(
        List<SeriesResult> series,
        long notSent,
        long unanswered,
        boolean interrupted,
        @Nullable String failure) {
    public PhaseResult {
        series = List.copyOf(series);
    }

    /** Whether the phase ended early. */
    public boolean isEarly() {
        return interrupted || failure != null;
    }
}
