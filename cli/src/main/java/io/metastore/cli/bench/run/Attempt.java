package io.metastore.cli.bench.run;

import io.metastore.cli.bench.report.Series;

/** A request in progress. */
public final class Attempt {
    private final LoadClient client;
    private final long dueNanos;

    Attempt(LoadClient client, long dueNanos) {
        this.client = client;
        this.dueNanos = dueNanos;
    }

    /** The time from which latency is measured. */
    public long dueNanos() {
        return dueNanos;
    }

    /** Records a success. The client continues. */
    public void succeeded(Series series) {
        succeeded(series, dueNanos);
    }

    /** Records a success whose latency is measured from a later time. */
    public void succeeded(Series series, long sinceNanos) {
        series.recordSince(sinceNanos);
        client.succeeded();
    }

    /** Records a failure. The client continues after a pause. */
    public void failed(Series series, Throwable failure) {
        series.fail(failure);
        client.failed(failure);
    }
}
