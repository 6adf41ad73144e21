package io.metastore.cli.bench.run;

import io.metastore.cli.bench.report.PhaseResult;
import io.metastore.cli.bench.report.Series;
import io.metastore.cli.bench.report.SeriesResult;
import io.metastore.cli.tool.ToolContext;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs the phases of a load, shows their progress, and stops them if the cluster stalls. Used by
 * one thread.
 */
final class Measurement {
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long SHOW_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Time to wait for responses after Ctrl-C. */
    private static final long LAST_ANSWERS_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private final ToolContext context;
    private final LoadOptions options;
    private final LoadContext loadContext;
    private final Interrupt interrupt;

    Measurement(
            ToolContext context,
            LoadOptions options,
            LoadContext loadContext,
            Interrupt interrupt) {
        this.context = context;
        this.options = options;
        this.loadContext = loadContext;
        this.interrupt = interrupt;
    }

    /** Runs a phase until it is complete, the user interrupts it, or the cluster stalls. */
    PhaseResult run(Workload workload, List<Operation> clients, LoadLimit limit, String what) {
        var pacing = new Pacing(options.rate(), limit, loadContext.nanoTime());
        var phase = new Phase(clients, pacing, loadContext.timer(), loadContext.nanoTime());
        List<Series> series = workload.series();
        phase.begin();
        String failure;
        try (var progress = new ProgressLine(context.statusLine(), what)) {
            failure = follow(phase, series, progress);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            failure = "interrupted";
        }
        long notSent = pacing.notSent(phase.startedCount());
        long unanswered = phase.isOver() ? 0 : phase.underWay();
        if (failure == null && !interrupt.isAsked()) {
            workload.settle();
        }
        long planned = pacing.plannedNanos(phase.startedCount());
        List<SeriesResult> results =
                series.stream().map(one -> one.result(pacing.startNanos(), planned)).toList();
        boolean success = results.stream().anyMatch(one -> one.succeeded() > 0);
        if (failure == null && !success && phase.lastFailure() != null) {
            failure = explained(phase);
        }
        return new PhaseResult(results, notSent, unanswered, interrupt.isAsked(), failure);
    }

    /**
     * Waits for the end of the phase. Returns the reason if the cluster has stalled, otherwise
     * null.
     */
    private @Nullable String follow(Phase phase, List<Series> series, ProgressLine progress)
            throws InterruptedException {
        var guard = new StallGuard(phase.now());
        long shown = phase.pacing().startNanos();
        while (!phase.await(CHECK_NANOS)) {
            long now = phase.now();
            if (interrupt.isAsked()) {
                phase.pacing().stop();
                awaitLastAnswers(phase);
                return null;
            }
            if (now - shown >= SHOW_NANOS) {
                progress.show(series, now - phase.pacing().startNanos(), now - shown);
                shown = now;
                if (isStalled(guard, phase, series, now)) {
                    phase.pacing().stop();
                    return explained(phase);
                }
            }
        }
        return null;
    }

    private static boolean isStalled(StallGuard guard, Phase phase, List<Series> series, long now) {
        long succeeded = series.stream().mapToLong(Series::succeeded).sum();
        long failed = series.stream().mapToLong(Series::failed).sum();
        return guard.isStalled(now, succeeded, failed, phase.underWay(), phase.lastFailure());
    }

    private static void awaitLastAnswers(Phase phase) throws InterruptedException {
        long since = phase.now();
        while (phase.underWay() > 0 && phase.now() - since < LAST_ANSWERS_NANOS_MAX) {
            if (phase.await(CHECK_NANOS)) {
                return;
            }
        }
    }

    private String explained(Phase phase) {
        return StallGuard.explain(loadContext.connection(0), phase.lastFailure());
    }
}
