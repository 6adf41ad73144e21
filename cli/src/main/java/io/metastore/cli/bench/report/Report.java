package io.metastore.cli.bench.report;

/** The result of a run. */
public record Report(LoadSetup setting, PhaseResult outcome) {
    public boolean hasSuccess() {
        return outcome.series().stream().anyMatch(series -> series.succeeded() > 0);
    }
}
