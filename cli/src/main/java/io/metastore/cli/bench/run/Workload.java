package io.metastore.cli.bench.run;

import io.metastore.cli.bench.report.Series;
import java.util.List;

/** A kind of load. One thread calls the methods in the order below. */
public interface Workload {
    /** The measured kinds of requests, in the order of the report. */
    List<Series> series();

    /**
     * Creates what the requests need in the cluster. May block.
     *
     * @return the operation of each client
     */
    List<Operation> prepare();

    /** Waits for a limited time for events that arrive after the last response of a phase. */
    default void settle() {}

    /** Discards the results of the warm-up. */
    default void reset() {
        series().forEach(Series::reset);
    }

    /** Removes temporary resources, such as leases, from the cluster. */
    default void finish() {}
}
